/** The site type for safeguards that count in the review's favour, although no rule requires them. */
import type { Location } from './place.ts';

export interface Safeguard {
  readonly kind: 'retry-budget' | 'bulkhead' | 'logical-clock';
  /** For a budget, the location of the retry that it limits. */
  readonly location: Location;
  /** Its name in the source. */
  readonly what: string;
  /** Why it may not work. Only a safeguard without a doubt counts towards a pass. */
  readonly doubt?: string | undefined;
}
