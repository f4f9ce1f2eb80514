/** Resolves members that are assigned to a module, a class or a function, as in CommonJS and older code. */
import type { ValueId } from '../../extract/file-facts.ts';
import type { FileUnit } from '../ir/unit.ts';
import { choose, possibleValuesOf, type Abstract } from './abstract.ts';
import { namespaceExport } from './modules.ts';
import type { Program } from './program.ts';
import { isNullish } from './value-types.ts';

/** Resolves `exports.load` or `module.exports.load` inside the exporting module. */
export function ownExportMember(program: Program, unit: FileUnit, object: Abstract, name: string): Abstract | undefined {
  const isExports = object.is === 'global' && /^(module\.)?exports$/.test([object.name, ...object.path].join('.'));
  return isExports ? chooseUnlessData([namespaceExport(program, unit.path, name)]) : undefined;
}

/** Resolves a member assigned as in `Order.cancel = async (id) => …`. Only the declaring file is searched. */
export function assignedMember(program: Program, unit: FileUnit, owner: ValueId | undefined, name: string): Abstract | undefined {
  const writes = unit.writesTo(owner);
  return chooseUnlessData(
    writes.flatMap(({ property, event }) =>
      property === name && event.value !== undefined ? [program.evaluate({ unit, id: event.value })] : [],
    ),
  );
}

const STABLE_KINDS: ReadonlySet<Abstract['is']> = new Set(['function', 'class', 'instance', 'library']);

/**
 * Joins the values if all are functions, classes, instances or library values. Plain data gives undefined: other files may overwrite it.
 */
function chooseUnlessData(values: readonly Abstract[]): Abstract | undefined {
  const given = values.flatMap(possibleValuesOf).filter((one) => !isNullish(one));
  return given.length > 0 && given.every(({ is }) => STABLE_KINDS.has(is)) ? choose(given) : undefined;
}
