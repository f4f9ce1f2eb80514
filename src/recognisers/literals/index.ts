import type { BrokerSite, KnownLiteral } from '../../link/program-facts.ts';
import type { Program } from '../../link/values/index.ts';
import { channelNamesIn } from './channels.ts';
import { queryLiteralsIn } from './queries.ts';

/** The strings of a file whose purpose is known. Undefined if the search exceeds its budget. */
export function knownLiteralsIn(program: Program, path: string, sites: readonly BrokerSite[]): readonly KnownLiteral[] | undefined {
  const unit = program.unit(path);
  if (unit === undefined) return [];
  return program.effort.within('literals', () => [...queryLiteralsIn(program, unit), ...channelNamesIn(program, unit, sites)]);
}
