export { BASELINE_FILE, formatBaseline, parseBaseline, type BaselineEntry } from './format.ts';
export { baselineKey, significantTokens } from './key.ts';
export { Baseline, hasNewWrite, matchBaseline, newWriteNote, toEntry, unaccepted, type Matches } from './match.ts';
export { findingRounds, identityOf, moveKey, MAX_CLEARED, pair, siteOf, stemOf, type Exists, type Identity, type Round } from './pair.ts';
