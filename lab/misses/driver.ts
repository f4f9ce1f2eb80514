export type Server = 'postgres' | 'mysql' | 'mongodb' | 'redis';

/** One library on one server. Its code is text, so that the tests can give the analyser exactly what the lab ran. */
export interface Driver {
  readonly server: Server;
  readonly packages: Readonly<Record<string, string>>;
  /** The Node versions that it supports, if that excludes one on which this project runs. */
  readonly node?: string;
  /** It is installed apart from the other drivers of its server, whose versions differ. */
  readonly isolated?: true;
  /** Module code that connects to `process.env.DB`. */
  readonly setup: string;
  /** Writes that miss, since the order `id` exists and is no longer paid. */
  readonly trials: Readonly<Record<string, string>>;
}
