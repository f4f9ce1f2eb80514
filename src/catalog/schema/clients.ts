/** Calls that cross the network, and what makes the clients for them. */
import type { Condition, Effect, KindName, OperationBase } from './calls.ts';
import type { ArgumentPlace } from './routing.ts';

/** Crosses the network. */
export interface RemoteCallOperation extends OperationBase {
  readonly is: 'remote-call';
  readonly effect?: Effect;
  /** It carries a key that the library makes, a new one for each call; for all of its writes `idempotency` says so. */
  readonly keyed?: true;
  /** The library sends it again only where it is given one of the options of `idempotency`. */
  readonly repeatedWithKey?: true;
  /** The most items that its answer holds, whatever is asked for; 'all': as many as there are. */
  readonly most?: number | 'all';
  /** The argument that is the prepared statement which it sends. */
  readonly statement?: number;
  /** The argument that lists the prepared statements which it sends. */
  readonly statements?: number;
  /** The argument that takes a transaction, and keeps the call on its connection. */
  readonly transactionAt?: number;
  /** The argument that names one column, whose value is then returned in place of the row. */
  readonly column?: number;
  /** Name in `deadlines`; absent: the client's construction answers for it. */
  readonly deadline?: string;
  /**
   * Where a missing deadline is reported. 'call': here (ad-hoc calls, gRPC methods).
   * 'client': at the construction of the client that it is called on.
   */
  readonly judged: 'call' | 'client';
  /** Where a free function receives its client: `getPeers({ lnd })`. An empty `option` is the argument itself. */
  readonly clientAt?: { readonly argument: number; readonly option: string };
  /** Start of a stream, subscription, websocket or long poll, or a blocking command: a deadline would cut it. */
  readonly stream?: boolean;
  /** A blocking or subscribing command: its connection needs none (BLPOP, SUBSCRIBE). */
  readonly blocking?: boolean;
  /** Name in `hooks`: what the class of the rows that it writes has run on the way. */
  readonly hooks?: string;
  /** Name in `retries` for an option of this very call (`got(url, { retry })`, `queue.add(…, { attempts })`). */
  readonly retry?: string;
  /** The call also takes (or may take) a lock: `SET NX`. Tried when its `when` holds. */
  readonly lock?: string;
  /** Methods chained on what it returns that set its deadline or retry (superagent `.timeout(n)`, `req.setTimeout(n, destroy)`). */
  readonly setters?: readonly ChainedSetter[];
  /** The option that carries an idempotency key, where the library's other calls take none. */
  readonly keyOption?: string;
  /** 'message' for sends to a broker or queue, for delivery rules. */
  readonly delivers?: 'message' | 'mail' | 'job';
  /** It returns as soon as the message is buffered: only a callback hears of an answer. */
  readonly unanswered?: true;
  /** It resolves on 4xx and 5xx too: the members of the answer that tell (`ok`, `status`). */
  readonly failureIn?: readonly string[];
  /** It rejects on every status from 300 on, unless one of these names is written: an option, or a property of the client. */
  readonly rejectsUnless?: readonly string[];
  /** The argument with the address; without a host only a browser knows what it means. */
  readonly url?: number;
  /** What stands before an address without a host: an option of the call, and a property that is written for all calls. */
  readonly base?: { readonly option: string; readonly write: string };
  /** The argument that may be a request made with options of its own, `fetch(new Request(url, { signal }))`. */
  readonly request?: number;
  /** The argument that is sent as the body: a deadline option written there does nothing (`axios.post(url, { timeout })`). */
  readonly body?: number;
}

export interface ChainedSetter {
  readonly member: string;
  readonly argument: number;
  /** Option whose meaning it takes, a path in the options of the deadline or retry. */
  readonly option: string;
  /** Holds only when a callback or an event handler destroys the request (node core). */
  readonly needsDestroy?: boolean;
}

/** Makes a client or connection. A site of require-timeout when `deadline` is given. */
export interface ClientOperation extends OperationBase {
  readonly is: 'client';
  readonly returns: KindName;
  readonly deadline?: string;
  readonly retry?: string;
  /** Name in `retries`, beside the connection's own: what it sends again by itself when an answer is lost. */
  readonly resends?: string;
  /** Name in `retries`, beside that of its jobs: how the connection that it makes comes back. */
  readonly reconnects?: string;
  /** The argument or option that holds a connection URL, and whether the URL can carry a timeout. Neither: the URL stands in a file that is no code. Of more arguments than `amongAtMost` none is a URL. */
  readonly url?: {
    readonly argument?: number;
    readonly option?: string;
    readonly amongAtMost?: number;
    readonly carriesOptions: boolean;
    /** It may name a local file. */ readonly mayBeFile?: true;
  };
  /** Built on another client (an argument or option): that one owns the socket and is judged instead. */
  readonly adopts?: { readonly argument?: number; readonly option?: string };
  /** Its requests go out through another client, and its deadline bounds them: where that one is judged, it answers for what is not set here. */
  readonly through?: { readonly option: string };
  /** What it adopts may be a function that makes its connections, and is told what each is for: the names, and those of them that only wait. */
  readonly connections?: { readonly names: readonly string[]; readonly waiting: readonly string[] };
  /** It registers queues by name, or says what holds for all: the classes that work with them are given them by that name. */
  readonly registers?: true;
  /** What is taken from it are functions of the module that its type argument names: `proxyActivities<typeof activities>()`. */
  readonly runsTyped?: true;
  /** Class whose injected instances it makes: `HttpModule.register` gives `HttpService`. */
  readonly provides?: string;
  /** It is used for blocking commands only (BullMQ Worker), where a command deadline would cut the wait. */
  readonly blocking?: boolean;
  /** Options that are asked for where a connection is to wait for work (BullMQ Worker): if none of its uses is in sight, they tell. */
  readonly blockingWhere?: Condition;
  /** It opens a stream that lasts (a web socket): a deadline would cut it. */
  readonly stream?: boolean;
  /** The member that opens it: until somebody calls that, every other call is refused at once. */
  readonly openedBy?: string;
  /** It opens connections of its own, or keeps a pool of them, that are meant to serve many calls. */
  readonly keeps?: 'connections';
}

/** Gives a value of a kind, and nothing happens: builders, factories, getters of sub-clients. */
export interface ValueOperation extends OperationBase {
  readonly is: 'value';
  readonly returns: KindName;
  /** Deadline, retry or lock options given here hold for what is returned (`got.extend`, `axios.create` is a client instead). */
  readonly inherits?: boolean;
  /** What it returns has a connection of its own: what waits there holds up nothing here. */
  readonly connects?: true;
  /** What it returns does what all its arguments do, the first outermost (cockatiel `wrap`). */
  readonly combines?: boolean;
  /** Routes of the router that it returns, or of the class that it decorates, are served below the path in the first of these places. */
  readonly prefix?: readonly ArgumentPlace[];
  /** A function among its arguments is a plugin of the framework in this package, and receives a router. */
  readonly pluginOf?: string;
  /** What it gives is a failure, in the place of a throw. */
  readonly fails?: true;
  /** A use of the client that it is called on, or given as this argument, which sends nothing: signing an address. */
  readonly local?: true | { readonly argument: number };
  /** From then on the client that is given as this argument asks nobody, unless a method of this name is called somewhere. */
  readonly silences?: { readonly argument: number; readonly unless: string };
}

/** Sets a deadline for the value it is called on (`sgMail.setTimeout(n)`), or for the process. */
export interface SetterOperation extends OperationBase {
  readonly is: 'setter';
  readonly argument: number;
  /** Path in the deadline's options. */
  readonly option: string;
  /** The argument is a function over the options object: what it writes there or returns holds (interceptors). */
  readonly transforms?: boolean;
  /** The argument is an object, and that function this member of it (middleware). */
  readonly hook?: string;
}
