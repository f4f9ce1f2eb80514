/** The timeouts that a database client reads from the query of its connection URL. */
import type { Coverage } from './deadlines.ts';
import type { Evidence } from './evidence.ts';

export interface UrlTimeouts {
  readonly schemes: readonly string[];
  /** Parameters that bound a query. */
  readonly parameters: readonly { readonly name: string; readonly unit: 'ms' | 's'; readonly coverage: Coverage }[];
  /** A parameter of server settings (`options=-c statement_timeout=5s`), its timeout, and the variable that can replace it. */
  readonly session?: { readonly parameter: string; readonly setting: string; readonly variable: string };
  readonly evidence: readonly Evidence[];
}
