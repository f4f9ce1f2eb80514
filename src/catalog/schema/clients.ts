/** Remote calls, and the operations that create and configure their clients. */
import type { Condition, Effect, KindName, OperationBase } from './calls.ts';
import type { ArgumentPlace } from './routing.ts';

/** A call that crosses the network. */
export interface RemoteCallOperation extends OperationBase {
  readonly is: 'remote-call';
  readonly effect?: Effect;
  /** The library generates a new idempotency key for each such call. If all writes get a key, set the entry's `idempotency` instead. */
  readonly keyed?: true;
  /** The library retries the call only if it is passed one of the key options in `idempotency`. */
  readonly repeatedWithKey?: true;
  /** The maximum number of items in the response, whatever the request asks for. 'all' means no limit. */
  readonly most?: number | 'all';
  /** The position of the prepared statement that the call sends. */
  readonly statement?: number;
  /** The position of the list of prepared statements that the call sends. */
  readonly statements?: number;
  /** The position of the transaction argument, which makes the call use that transaction's connection. */
  readonly transactionAt?: number;
  /** The position of an argument that names one column. The call then returns that column's value instead of the row. */
  readonly column?: number;
  /** A key of `deadlines`. If absent, the deadline of the client applies. */
  readonly deadline?: string;
  /**
   * Where a missing deadline is reported. 'call': at the call site (ad-hoc calls, gRPC methods).
   * 'client': where the receiver is constructed.
   */
  readonly judged: 'call' | 'client';
  /**
   * Where the client is passed, for a function that is not a method: `getPeers({ lnd })`.
   * If `option` is empty, the argument itself is the client.
   */
  readonly clientAt?: { readonly argument: number; readonly option: string };
  /** The call starts a stream, subscription, WebSocket, long poll or blocking command, which a deadline would interrupt. */
  readonly stream?: boolean;
  /** The result is a cold observable, of one reply or of a stream. Nothing is sent until it is subscribed to. */
  readonly observable?: true;
  /** A blocking or subscribing command (BLPOP, SUBSCRIBE), whose connection needs no deadline. */
  readonly blocking?: boolean;
  /**
   * Where a blocking read states how long the server may wait. 0 means no limit. It is an argument, counted from the end if negative,
   * the argument after a keyword, or an option.
   */
  readonly wait?: { readonly unit: 'ms' | 's' } & (
    | { readonly argument: number }
    | { readonly after: string }
    | { readonly option: string }
  );
  /** A key of `hooks`: the model hooks that this write triggers. */
  readonly hooks?: string;
  /** A key of `retries`, for a retry that the call's options configure: `got(url, { retry })`, `queue.add(…, { attempts })`. */
  readonly retry?: string;
  /** A key of `locks`, for a call that may also acquire a lock, such as `SET NX`. */
  readonly lock?: string;
  /** Methods chained on the result that set the deadline or retry: superagent's `.timeout(n)`, `req.setTimeout(n, destroy)`. */
  readonly setters?: readonly ChainedSetter[];
  /** The first argument is a list of jobs. These members of each job hold its name and its retry options. */
  readonly bulk?: { readonly name: string; readonly options: string };
  /** The option that carries an idempotency key, for a library in which only some calls accept a key. */
  readonly keyOption?: string;
  /** What the call delivers, for the delivery rules. 'message' is a send to a broker or queue. */
  readonly delivers?: 'message' | 'mail' | 'job';
  /** The call returns as soon as the message is buffered. Only a callback sees the reply. */
  readonly unanswered?: true;
  /** The call also resolves on 4xx and 5xx. These members of the response reveal the failure (`ok`, `status`). */
  readonly failureIn?: readonly string[];
  /** The call rejects on any status of 300 or above, unless one of these names is set as an option or a client property. */
  readonly rejectsUnless?: readonly string[];
  /** The position of the URL argument. A URL without a host, such as `/orders`, works only in a browser. */
  readonly url?: number;
  /** Where the base of a relative URL is set: in an `option` of the call, or for all calls by assigning the property `write`. */
  readonly base?: { readonly option: string; readonly write: string };
  /** The position of an argument that may be a request object with its own options: `fetch(new Request(url, { signal }))`. */
  readonly request?: number;
  /** The position of the request body. A deadline option written there has no effect: `axios.post(url, { timeout })`. */
  readonly body?: number;
}

export interface ChainedSetter {
  readonly member: string;
  readonly argument: number;
  /** The path of the deadline or retry option that this method is equivalent to. */
  readonly option: string;
  /** The timeout takes effect only if a callback or event handler destroys the request, as in Node's core modules. */
  readonly needsDestroy?: boolean;
}

/** Creates a client or connection. If `deadline` is set, require-timeout checks the creation. */
export interface ClientOperation extends OperationBase {
  readonly is: 'client';
  readonly returns: KindName;
  readonly deadline?: string;
  readonly retry?: string;
  /** A key of `retries`, in addition to `retry`: how the client automatically resends a command whose reply was lost. */
  readonly resends?: string;
  /** A key of `retries`: how the client reconnects, for a client whose `retry` describes its jobs. */
  readonly reconnects?: string;
  /**
   * Where the connection URL is passed. If neither `argument` nor `option` is set, the URL is in a configuration file.
   * `carriesOptions` says whether the URL can carry a timeout. A call with more than `amongAtMost` arguments takes no URL.
   */
  readonly url?: {
    readonly argument?: number;
    readonly option?: string;
    readonly amongAtMost?: number;
    readonly carriesOptions: boolean;
    /** The URL may name a local file. */
    readonly mayBeFile?: true;
  };
  /** The client is middleware, which sends each request of its route to the address in this place. */
  readonly forwardsTo?: { readonly argument: number } | { readonly option: string };
  /** Where an existing client may be passed in. The existing client then owns the socket, so its deadline is the one that is checked. */
  readonly adopts?: { readonly argument?: number; readonly option?: string };
  /** The positions of the clients on which it catches no failed command. A timeout on one of them would end the process. */
  readonly uncaughtOn?: readonly number[];
  /** The option that holds an underlying client, which sends the requests. Its deadline applies if the new client sets none. */
  readonly through?: { readonly option: string };
  /**
   * The roles of the client's connections, for a client whose `adopts` value may be a factory that is called with each role.
   * `names` lists all roles. `waiting` lists the roles that only block or subscribe. `timeout` is the option that the others need.
   */
  readonly connections?: { readonly names: readonly string[]; readonly waiting: readonly string[]; readonly timeout: string };
  /** The call registers named queues, or defaults for all queues. Classes get a queue injected by its name. */
  readonly registers?: true;
  /**
   * The call returns a proxy whose methods run the functions of the module in the type argument: `proxyActivities<typeof activities>()`.
   */
  readonly runsTyped?: true;
  /** The class whose injected instances this call configures: `HttpModule.register` provides `HttpService`. */
  readonly provides?: string;
  /** The client, or the connection that it adopts, only blocks or subscribes (BullMQ QueueEvents). A command deadline would break it. */
  readonly blocking?: boolean;
  /**
   * The options that a blocking worker, such as BullMQ's, requires of its connection.
   * If no use of the client is visible, a client with these options is assumed to be blocking.
   */
  readonly blockingWhere?: Condition;
  /** The option without which a pool waits forever for a free connection. A connection URL cannot set it. */
  readonly poolWait?: string;
  /** The client opens a long-lived stream, such as a WebSocket, which a deadline would interrupt. */
  readonly stream?: boolean;
  /** The stream starts with a handshake, which waits forever without `option`. */
  readonly handshake?: {
    readonly option: string;
    /** The position of the address. */
    readonly url: number;
    /** The event that ends a successful handshake. */
    readonly opened: string;
    /** The other events, none of which fires while the peer is silent. */
    readonly laterEvents: readonly string[];
  };
  /** The method that opens the connection. Until it is called, every other call fails immediately. */
  readonly openedBy?: string;
  /** Connecting has a default limit, and this method closes the connection without waiting for a reply. */
  readonly closedPromptlyBy?: string;
  /**
   * A NestJS module keeps the client. Code gets it only through an export of the package that is not in `setUpWith`, through the
   * `callback` in the module's options, or by a string that contains `token`.
   */
  readonly injected?: { readonly setUpWith: readonly string[]; readonly callback: string; readonly token?: string };
  /** The client holds connections, or a pool of them, that are meant to be reused for many calls. */
  readonly keeps?: 'connections';
}

/** Returns a value of some kind without a remote call: builders, factories, getters of sub-clients. */
export interface ValueOperation extends OperationBase {
  readonly is: 'value';
  readonly returns: KindName;
  /**
   * Deadline, retry and lock options that are passed to the call apply to the value that it returns: `got.extend({ timeout })`.
   * `axios.create` is a client operation instead.
   */
  readonly inherits?: boolean;
  /** A key of `retries`, for a call that configures a client and inherits nothing: `ky.create({ retry })`. */
  readonly retry?: string;
  /** With `inherits`: the call sets one option. Its first argument is the name, and its second the value: `option('signal', signal)`. */
  readonly setsNamedOption?: true;
  /** The call only gives a type to the argument at this position, and returns it: `defineConfig(options)`. */
  readonly returnsArgument?: number;
  /** The call makes a duration of its first argument, in a unit of this many milliseconds: 1000 for `Duration.seconds(2)`. */
  readonly unitMs?: number;
  /** The type argument describes this member of each handler's first parameter: `ctx` for `initTRPC.context<Context>()`. */
  readonly declaresContext?: string;
  /** The returned value has a separate connection, so a blocking command on it does not block the receiver. */
  readonly connects?: true;
  /** The call combines the policies in its arguments into one, with the first outermost: cockatiel's `wrap(retry, breaker)`. */
  readonly combines?: boolean;
  /** Where the route prefix of the returned router or decorated class is passed. The first place that holds a path applies. */
  readonly prefix?: readonly ArgumentPlace[];
  /** The package of a web framework. A function that is passed to the call is a plugin of that framework, and receives a router. */
  readonly pluginOf?: string;
  /** The call creates a value that represents a failure, for code that returns errors instead of throwing them. */
  readonly fails?: true;
  /**
   * The call uses a client without sending a request, for example to sign a URL.
   * `true` means that the client is the receiver. Otherwise `argument` is the client's position.
   */
  readonly local?: true | { readonly argument: number };
  /**
   * The call mocks the client at position `argument`, so that the client sends no requests.
   * The mock is ignored if any code calls the method named in `unless`.
   */
  readonly silences?: { readonly argument: number; readonly unless: string };
}

/** Sets a deadline for the receiver (`sgMail.setTimeout(n)`), or for the whole process. */
export interface SetterOperation extends OperationBase {
  readonly is: 'setter';
  readonly argument: number;
  /** The path of the deadline option that the call sets. */
  readonly option: string;
  /** The argument is a function, such as an interceptor, that receives the options. The options that it assigns or returns apply. */
  readonly transforms?: boolean;
  /** The argument is an object, such as middleware, and this member holds the function that `transforms` describes. */
  readonly hook?: string;
}
