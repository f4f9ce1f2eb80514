/** The timeouts that a database client reads from the query of its connection URL. */
import type { Coverage } from './deadlines.ts';
import type { Evidence } from './evidence.ts';

export interface UrlTimeouts {
  readonly schemes: readonly string[];
  /** Parameters that bound a query. */
  readonly parameters: readonly { readonly name: string; readonly unit: 'ms' | 's'; readonly coverage: Coverage }[];
  /**
   * How server settings are passed in the URL. In `options=-c statement_timeout=5s`, `parameter` is `options` and `setting` is
   * `statement_timeout`. `variable` is the environment variable that can replace the parameter.
   */
  readonly session?: { readonly parameter: string; readonly setting: string; readonly variable: string };
  /** For an ORM with several drivers: the facts that replace these, by the client's key in `deadlines`. */
  readonly byDriver?: Readonly<Record<string, UrlTimeouts>>;
  readonly evidence: readonly Evidence[];
}
