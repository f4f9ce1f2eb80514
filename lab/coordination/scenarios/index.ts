import type { Scenario } from '../scenario.ts';

/** By the name of their folder in `fixtures/coordination`. */
export const scenarios: Readonly<Record<string, Scenario>> = {};
