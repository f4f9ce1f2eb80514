/** A system that services depend on. */
export interface Product {
  readonly name: string;
  readonly kind: 'database' | 'cache' | 'broker' | 'external';
  readonly type?: 'queue' | 'search' | 'storage';
  /** It coordinates services or lists their instances. The map shows this instead of `kind`. */
  readonly controlPlane?: 'coordination' | 'registry';
  /** The members of a coordination service's client that register or discover instances. */
  readonly registryMembers?: readonly string[];
  /** What calls to it are for, where that changes the harm of a fault. */
  readonly role?: 'payments' | 'mail' | 'telemetry';
  /** Modules of its clients, including their subpaths. A final `*` matches any ending. The longest match wins. */
  readonly packages: readonly string[];
  /** Domains of its API, including their subdomains. */
  readonly hosts?: readonly string[];
  /** Its other names, in lower case: ORM dialects, URL schemes, transports and SDK classes. */
  readonly words?: readonly string[];
  /** Calls that create or use a client, where their names do not show it. */
  readonly creates?: readonly string[];
  /** Folders inside its packages whose exports connect to nothing. */
  readonly helpers?: readonly string[];
  /** The store in which a job queue keeps its jobs. */
  readonly runsOn?: string;
  /** Its clients can be configured for any of these products. */
  readonly oneOf?: readonly string[];
  /** Its SDK uses HTTPS unless it is given another endpoint. */
  readonly httpsOnly?: true;
  /** It runs inside the process. */
  readonly embedded?: true;
}
