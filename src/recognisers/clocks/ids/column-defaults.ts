/** Whether a function supplies the default value of an identifying column in an ORM schema. */
import { isIdentifier, UNIQUE_COLUMN_OPTION } from '../../../link/heuristics/index.ts';
import { chainOf, literalAt, literalProperties, literalProperty, usesOfValue } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionId, ValueId } from '../../../link/ir/index.ts';
import { namesInChain, type Program } from '../../../link/values/index.ts';
import type { IdCandidate } from './candidates.ts';

interface Column {
  readonly name: string;
  /** The options that are set to true, or the methods of the builder chain: `unique`, `primaryKey`. */
  readonly modifiers: readonly string[];
}

/** The id or unique column whose default is `fn`, which returns the candidate. A plain time in a unique column is not an id. */
export function idColumnWithDefault(program: Program, { unit, isComposite }: IdCandidate, fn: FunctionId): string | undefined {
  const defaultNames = program.catalog.terms('column-default');
  const columns = usesOfValue(unit, unit.function(fn)?.value).flatMap((use) => {
    if (use.as === 'property' && defaultNames.has(use.key)) return columnsOfOptions(unit, use.by);
    return use.as === 'argument' && defaultNames.has(unit.callName(use.call)) ? columnsOfBuilder(program, unit, use.call) : [];
  });
  const isUnique = ({ modifiers }: Column): boolean => modifiers.some((modifier) => UNIQUE_COLUMN_OPTION.test(modifier));
  return columns.find((column) => isIdentifier(column.name) || (isComposite && isUnique(column)))?.name;
}

/** Matches `code: { type: String, unique: true, default: fn }` and `@Prop({ unique: true, default: fn }) code`. */
function columnsOfOptions(unit: FileUnit, options: ValueId): readonly Column[] {
  const modifiers = literalProperties(unit, options)
    .filter(({ value }) => literalAt(unit, value) === true)
    .map(({ key }) => key);
  const [name] = usesOfValue(unit, options).flatMap((use) => {
    if (use.as === 'property') return literalProperty(unit, options, 'type') === undefined ? [] : [use.key];
    if (use.as !== 'argument') return [];
    return unit.facts.classes.flatMap(({ fields }) => fields).find(({ decorators }) => decorators.includes(use.call.result))?.name ?? [];
  });
  return name === undefined ? [] : [{ name, modifiers }];
}

/** Matches `code: text('code').$defaultFn(fn).unique()`. */
function columnsOfBuilder(program: Program, unit: FileUnit, call: CallEvent): readonly Column[] {
  const lastCall = chainOf(program, unit, call).at(-1) ?? call;
  const property = usesOfValue(unit, lastCall.result).find((use) => use.as === 'property');
  return property === undefined ? [] : [{ name: property.key, modifiers: namesInChain(unit, lastCall.callee) }];
}
