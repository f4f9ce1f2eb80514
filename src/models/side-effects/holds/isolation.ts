/** Reads isolation levels, and decides whether they prevent a lost update on a given database. */
import { isolationFacts, type IsolationFacts } from '../../../catalog/index.ts';
import { ISOLATION_LEVEL_NAME, ISOLATION_OPTION } from '../../../link/heuristics/index.ts';
import { chainOf } from '../../../link/ir/index.ts';
import { ISOLATION_LEVEL } from '../../../link/sql/index.ts';
import { fieldsOf, libraryCallees, type CallRef, type Program } from '../../../link/values/index.ts';
import { argumentsAt } from '../statements/callback-uses.ts';
import { clientOptions, databaseOf, optionText } from '../statements/client.ts';
import type { Access } from '../statements/operation.ts';
import type { Certainty } from './connections.ts';

export type IsolationLevel = 'serializable' | 'snapshot' | 'repeatable' | 'weak' | 'unresolved';

function levelNamed(text: string): IsolationLevel | undefined {
  if (!ISOLATION_LEVEL_NAME.test(text)) return undefined;
  return (['serializable', 'snapshot', 'repeatable'] as const).find((level) => text.toLowerCase().includes(level)) ?? 'weak';
}

export function levelInSql(sql: string): IsolationLevel | undefined {
  const word = ISOLATION_LEVEL.exec(sql)?.[1];
  return word === undefined ? undefined : (levelNamed(word) ?? 'unresolved');
}

/** `transaction('SERIALIZABLE', …)`, `{ isolationLevel }`, `.setIsolationLevel(level)`, or else the default in the client's options. */
export function levelOfTransaction(program: Program, ref: CallRef): IsolationLevel | undefined {
  const given = chainOf(program, ref.unit, ref.call).flatMap((call) => argumentsAt({ ...ref, call }));
  const named = given.map((value) => levelNamed(optionText(program, value))).find((level) => level !== undefined);
  if (named !== undefined) return named;
  const option = [...given.flatMap((value) => fieldsOf(program, value)), ...clientOptions(program, libraryCallees(program, ref)[0]?.on)]
    .flatMap((field) => (field.key === 'transactionOptions' ? fieldsOf(program, field.ref) : field))
    .find((field) => ISOLATION_OPTION.test(field.key) && program.evaluate(field.ref).is !== 'undefined');
  return option && (levelNamed(optionText(program, option.ref)) ?? 'unresolved');
}

export function isolationFactsOf(program: Program, access: Access): IsolationFacts | undefined {
  return isolationFacts[databaseOf(program, access)?.name ?? ''];
}

/** An undefined level is the database's default. */
export function preventsLostUpdate(level: IsolationLevel | undefined, database: IsolationFacts | undefined): Certainty {
  if (level === undefined) return database?.byDefault === true ? 'yes' : 'no';
  if (level === 'unresolved') return 'maybe';
  if (level !== 'repeatable') return level === 'weak' ? 'no' : 'yes';
  if (database === undefined) return 'maybe';
  return database.atRepeatableRead ? 'yes' : 'no';
}
