import type { DaemonKind, DaemonName } from '../daemons/daemon.ts';

/** `dead`: the process lives, but its work fails or hangs. `exits`: it ends with `EXIT_CODE`. `overlaps`: it works on without its lock, or hears one message twice. */
export type Outcome = 'works' | 'dead' | 'crashes' | 'exits' | 'overlaps';

export interface Subject {
  readonly title: string;
  readonly client: readonly [name: string, version: string];
  /** Other packages that it imports, with their versions. */
  readonly beside?: Readonly<Record<string, string>>;
  /** A module that connects to `process.env.PORT`. It exports `probe({ round, isUp })`, which rejects until its work succeeds. */
  readonly source: string;
  /** After each step. The last one also stands for all later steps. */
  readonly expected: readonly Outcome[];
  /** The code and steps that its cured twin runs. `check` must print each of them. */
  readonly prints?: readonly string[];
  /** It follows the advice, so it may have no finding; `low` allows one that does not block. */
  readonly leaves?: 'nothing' | 'low';
  /** What runs is the source after `fix`, which must have changed it, or must not. */
  readonly isFixed?: boolean;
}

export interface Step {
  readonly halt?: NodeJS.Signals;
  readonly failsOver?: true;
  readonly isUp: boolean;
}

export interface Suite {
  readonly server: DaemonName | DaemonKind;
  /** The subjects start after the first step. */
  readonly steps: readonly [Step, ...Step[]];
  readonly subjects: readonly Subject[];
}

export const restartsBy = (...signals: readonly NodeJS.Signals[]): Suite['steps'] => [
  { isUp: true },
  ...signals.map((halt) => ({ halt, isUp: true })),
];

export const EXIT_CODE = 70;
export const LOGS = ".on('error', (error) => console.error(error.message))";
export const ON_BORROWED = `.on('connect', (client) => client${LOGS})`;
export const reconnectsOn = (event: string): readonly string[] => [
  `with backoff, only on \`'${event}'\` or a failed reconnect`,
  'a single timer',
  'only once it has connected',
  'subscribe again',
  'Or exit',
];
export const THROWS = ".on('error', (error) => { throw error; })";
export const exitsOn = (event: string): string => `.on('${event}', () => process.exit(${EXIT_CODE}))`;

export const CURED = { expected: ['works'], leaves: 'nothing' } as const;
export const EXITS = { expected: ['works', 'exits'], leaves: 'low' } as const;
export const CRASHES = { expected: ['works', 'crashes'] } as const;
export const DIES = { expected: ['works', 'dead'] } as const;

/** A probe that sends the round's name, and succeeds once a subscriber has added it to `heard`. */
export const hearing = (send: string): string => `
  const heard = new Set();
  export async function probe({ round }) {
    await ${send};
    if (!heard.has(round)) throw new Error('nothing heard');
  }`;

/** Runs `open`, and again with backoff when it throws or calls `reconnect()`. */
export const reconnecting = (open: string): string => `
  let failures = 0, timer;
  function reconnect() {
    clearTimeout(timer);
    timer = setTimeout(() => open().catch(reconnect), Math.min(100 * 2 ** failures++, 1000));
  }
  async function open() {
    ${open}
    failures = 0;
  }
  await open();`;

/** A wrong cure: each call of `reconnect()` opens a client of its own. */
export const reconnectingEachTime = (open: string): string => reconnecting(open).replace('clearTimeout(timer);', '');
export const MULTIPLIES = { expected: ['works', 'overlaps'] } as const;

/** Like `hearing`, but it waits until no reconnect can be pending, and tells if subscribers call `hear` twice for one message. */
export const hearingOnce = (send: string): string => `
  const heard = [], hear = (text) => heard.push(text);
  const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
  export async function probe({ round }) {
    let text = round;
    await ${send};
    if (!heard.includes(round)) throw new Error('nothing heard');
    await pause(2000);
    text = crypto.randomUUID();
    await ${send};
    while (!heard.includes(text)) await pause(50);
    await pause(300);
    if (heard.filter((one) => one === text).length > 1) process.send('overlaps ' + round);
  }`;
