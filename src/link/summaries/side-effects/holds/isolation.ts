/** Reads isolation levels, and decides whether they prevent a lost update on a given database. */
import { dialects, isolationFacts, type IsolationFacts } from '../../../../catalog/index.ts';
import { ISOLATION_OPTION } from '../../../heuristics/lock-queries.ts';
import { ISOLATION_LEVEL_NAME } from '../../../heuristics/transactions.ts';
import { chainOf } from '../../../ir/chain.ts';
import { ISOLATION_LEVEL } from '../../../sql/isolation.ts';
import type { CallRef, LibraryValue, Ref } from '../../../values/abstract.ts';
import { libraryCallees } from '../../../values/callee.ts';
import { fieldsOf, type Field } from '../../../values/fields.ts';
import type { Program } from '../../../values/program.ts';
import { wordOf } from '../../../values/words.ts';
import { databasesAt, impliedDatabase, onlyDatabase } from '../../databases.ts';
import { importedFrom, productOfModule } from '../../products.ts';
import { argumentsAt } from '../statements/callback-uses.ts';
import type { Certainty } from './connections.ts';
import type { Access } from '../statements/operation.ts';
import { argumentsBehind } from '../requests/payload.ts';

export type IsolationLevel = 'serializable' | 'snapshot' | 'repeatable' | 'weak' | 'unresolved';

function levelNamed(text: string): IsolationLevel | undefined {
  if (!ISOLATION_LEVEL_NAME.test(text)) return undefined;
  return (['serializable', 'snapshot', 'repeatable'] as const).find((level) => text.toLowerCase().includes(level)) ?? 'weak';
}

export function levelInSql(sql: string): IsolationLevel | undefined {
  const word = ISOLATION_LEVEL.exec(sql)?.[1];
  return word === undefined ? undefined : (levelNamed(word) ?? 'unresolved');
}

/** The text of a constant, or the name of an enum member: `Serializable` for `Level.Serializable`. */
export function optionText(program: Program, ref: Ref): string {
  const value = program.evaluate(ref);
  if (value.is === 'constant') return String(value.value);
  if (value.is === 'external') return value.path.at(-1) ?? '';
  const written = [ref, ...argumentsBehind(ref)].find(({ unit, id }) => unit.facts.values[id]?.kind === 'member');
  return (written && wordOf(written.unit, written.id)) ?? '';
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

function creationsOf(client: LibraryValue | undefined): readonly CallRef[] {
  return client === undefined ? [] : [...(client.creation ? [client.creation] : []), ...creationsOf(client.from)];
}

function clientOptions(program: Program, client: LibraryValue | undefined): readonly Field[] {
  return creationsOf(client)
    .flatMap(argumentsAt)
    .flatMap((value) => fieldsOf(program, value));
}

/** The facts of the database behind a call: by its driver, the ORM's options, the Prisma schema or the manifest. */
export function isolationFactsOf(program: Program, { ref, callee: { library, on } }: Access): IsolationFacts | undefined {
  const modules = [library.packages[0], ...creationsOf(on).map(({ unit, call }) => importedFrom(unit, call.callee))];
  const configured = clientOptions(program, on)
    .filter(({ key }) => dialects.options.some((option) => option === key))
    .flatMap((field) => databasesAt(program, field.ref));
  const database =
    onlyDatabase([...modules.map((name) => productOfModule(name ?? '')), ...configured]) ?? impliedDatabase(program, ref.unit, library.id);
  return database && isolationFacts[database.name];
}

/** An undefined level is the database's default. */
export function preventsLostUpdate(level: IsolationLevel | undefined, database: IsolationFacts | undefined): Certainty {
  if (level === undefined) return database?.byDefault === true ? 'yes' : 'no';
  if (level === 'unresolved') return 'maybe';
  if (level !== 'repeatable') return level === 'weak' ? 'no' : 'yes';
  if (database === undefined) return 'maybe';
  return database.atRepeatableRead ? 'yes' : 'no';
}
