import type { DaemonName } from '../daemons/daemon.ts';
import type { ExampleProcess } from '../hazards/service.ts';
import type { Link } from './link.ts';
import type { ServerName } from './servers.ts';

export interface Instance extends ExampleProcess {
  /** Between this process and the coordination server. */
  readonly link: Link;
}

/** What a scenario can do. It is not told which variant it runs. */
export interface Context {
  /** The server's own port, with no proxy. Each run has a new, empty server. */
  readonly port: number;
  /** Starts a process with the variant's file, or with another file of the scenario's folder. */
  readonly start: (options?: { readonly file?: string; readonly environment?: NodeJS.ProcessEnv }) => Promise<Instance>;
  /** Closes a resource when the run ends, the newest first. */
  readonly closeLater: <Resource extends { readonly close: () => void }>(resource: Resource) => Resource;
  /** Adds an event and the observed value to the timeline, which must be the same in every run. */
  readonly record: (event: string, value: string | number) => void;
  /** Prints a measurement, such as a duration. It is neither stored nor compared. */
  readonly note: (text: string) => void;
}

export interface Scenario {
  readonly server: ServerName;
  /** Other servers, which the scenario starts itself. */
  readonly alsoNeeds?: readonly DaemonName[];
  /** The rule that reports the flagged file, and whose page shows both files. */
  readonly rule: string;
  readonly observed: { readonly label: string };
  /** The last value of the timeline, if no damage is done. */
  readonly correct: string;
  readonly run: (context: Context) => Promise<void>;
}
