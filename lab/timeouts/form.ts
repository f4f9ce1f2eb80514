/** A form is a user's module without a timeout. */
import type { IncomingHttpHeaders } from 'node:http';
import type { PackageName } from './packages.ts';

/** `mute` never answers. It stands in for a protocol that the lab cannot serve. */
export type ServerName = 'http' | 'http2' | 'websocket' | 'mute' | 'redis' | 'postgres' | 'mongodb' | 'mysql' | 'etcd';

export type TrialName =
  | 'silent'
  | 'stall'
  | 'trickle'
  | 'crowd'
  | 'write'
  | 'pause'
  | 'reset'
  | 'coldStart'
  | 'down'
  | 'restart'
  | 'deadLink'
  | 'idle'
  | 'burst'
  | 'work'
  | 'connections'
  | 'refused'
  | 'session'
  | 'slowTransaction'
  | 'stalledTransaction'
  | 'limit';

/** `survival` is watched in every trial. */
export type Property = TrialName | 'survival';

/** What the CLI printed for a form. */
export interface Printed {
  /** The fixes, their notes, and why their edits are unsafe. */
  readonly text: string;
  /** The first code in the fix. */
  readonly code: string;
  readonly ms: number;
}

interface Received {
  readonly url: string;
  readonly method: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

export interface Form {
  readonly server: ServerName;
  readonly packages: readonly PackageName[];
  /** The advice starts with an upgrade, so the advised module runs on these versions instead. */
  readonly upgradesTo?: readonly PackageName[];
  /** See the README for its exports and slots. */
  readonly source: string;
  /** Default: `require-timeout`. */
  readonly rule?: string;
  /** Default: all that its exports allow. */
  readonly trials?: readonly TrialName[];
  /** The body that the HTTP server answers with. */
  readonly reply?: (id: string, request: Received) => unknown;
  /** Sending its write again changes nothing. */
  readonly isIdempotent?: boolean;
  /** One of many ways to write a call. It skips `crowd` and `trickle`, which mainly record times. */
  readonly isSpelling?: true;
  /** A SQL client without a pool, which gets a smaller burst. */
  readonly hasOneConnection?: true;
  /** A long duration is not scaled down, because the trial is about that number. */
  readonly keepsDuration?: true;
  /** It is deployed as a function with this time limit. */
  readonly limitSeconds?: number;
  /** Garbage is collected within each timeout, which frees a signal that nothing holds. */
  readonly collectsGarbage?: true;
  /** Does what the advice says in prose. Not used after plain `fix`, whose edit must be enough. */
  readonly follow?: (source: string, printed: Printed) => string;
  /** A trial that the control must fail and the advice must pass. */
  readonly cures?: TrialName;
  /** The advised module must not end the process, even where the control does. */
  readonly mustSurvive?: true;
  /** Harms that no known advice avoids, each with the words that must warn of it. */
  readonly costs?: Readonly<Partial<Record<Property, RegExp>>>;
  /** A cure to run in place of the CLI's. The form passes only if the lab sees its harm. */
  readonly wrong?: { readonly source: string; readonly harms: Property };
  /** The module that `explain` prints for this library replaces the first line, in place of a finding's advice. */
  readonly explained?: string;
  /** The advice promises to end a reply that trickles. */
  readonly endsTrickle?: true;
}

/** The subfolder whose `node_modules` holds the packages of `upgradesTo`. */
export const UPGRADED = 'upgraded';

export type Forms = Readonly<Record<string, Form>>;

export function form(server: ServerName, packages: readonly PackageName[], parts: readonly string[], more: Partial<Form> = {}): Form {
  return { server, packages, source: `${parts.join('\n')}\n`, ...more };
}

/** The exports `read` and `write`, from their bodies. */
export function readWrite(read: string, write: string = read): string {
  return `export async function read(id) { ${read} }\nexport async function write(id) { ${write} }`;
}

/** The export `work`: healthy work that outlasts the timeout `T`. */
export function work(body: string): string {
  return `import { setTimeout as sleep } from 'node:timers/promises';\nexport async function work(id, T) { ${body} }`;
}

/** The form with harmful code in its slot for options. */
export function wrongCure(base: Form, options: string, harms: TrialName): Form {
  return { ...base, trials: [harms], wrong: { source: base.source.replaceAll('/*OPT*/', options), harms } };
}

/** Replaces the code if the advice has this caution. */
export function mend(caution: RegExp, code: string, mended: string): NonNullable<Form['follow']> {
  return (source, { text }) => (caution.test(text) ? source.replaceAll(code, mended) : source);
}

/** Declares `host`, `port` and `url`, which each form uses for its server. */
export function addressOf(server: ServerName, host: string, port: number): string {
  const at = `${host}:${port}`;
  const urls: Partial<Record<ServerName, string>> = {
    redis: `redis://${at}`,
    postgres: `postgres://postgres@${at}/postgres`,
    mongodb: `mongodb://${at}/lab?directConnection=true`,
    mysql: `mysql://lab@${at}/test`,
  };
  return `const host = '${host}', port = ${port}, url = '${urls[server] ?? `http://${at}`}';\n`;
}

export function exportsOf({ source }: Form): readonly string[] {
  return source.match(/(?<=export async function )\w+/g) ?? [];
}
