/** Resolves an untyped parameter to the client of a coordination service that its callers pass: `watchPeers(zk, '/peers')`. */
import type { ValueId } from '../../extract/file-facts.ts';
import type { FileUnit } from '../ir/unit.ts';
import { limits } from '../query/limits.ts';
import { defineLocalQuery, defineQuery, programOrFile } from '../query/query.ts';
import { choose, possibleValuesOf, type Abstract, type CallRef, type ParameterValue, type Ref } from './abstract.ts';
import { argument } from './arguments.ts';
import { projectCallees } from './callee.ts';
import type { CatalogIndex } from './catalog-index.ts';
import { constructionsOf } from './constructions.ts';
import type { Program } from './program.ts';

/** The clients that `ref`, which evaluates to `parameter`, may be. Undefined if there is none, or a caller passes another library. */
export function passedClient(program: Program, ref: Ref, parameter: ParameterValue): Abstract | undefined {
  if (!valuesUsedAsClients(program, ref.unit).has(ref.id)) return undefined;
  const clients = passedValues(program, parameter).filter((value) => value.is === 'library');
  const isCoordination = clients.length > 0 && clients.every(({ library }) => library.category === 'coordination');
  return isCoordination ? choose(clients) : undefined;
}

const coordinationLibraries = defineLocalQuery(({ libraries }: CatalogIndex): CatalogIndex['libraries'] =>
  libraries.filter(({ category }) => category === 'coordination'),
);

/** A cheap filter: `client` in `client.getChildren`, where the file or its package uses a library that has this member. */
const valuesUsedAsClients = defineQuery((program: Program, { path, facts }: FileUnit): ReadonlySet<ValueId> => {
  const isUsed = (name: string): boolean =>
    facts.imports.some(({ specifier }) => specifier === name) || program.binder.packageVersion(path, name) !== undefined;
  const libraries = coordinationLibraries(program.catalog).filter(({ packages }) => packages.some(isUsed));
  if (libraries.length === 0) return new Set();
  const names = new Set(libraries.flatMap(({ kinds }) => Object.values(kinds)).flatMap(({ members = {} }) => Object.keys(members)));
  return new Set(facts.values.flatMap((value) => (value.kind === 'member' && names.has(String(value.property)) ? value.object : [])));
});

/** The arguments for a parameter, also through functions that only forward it. */
function passedValues(program: Program, start: ParameterValue): readonly Abstract[] {
  const keyOf = ({ unit, function: id, index }: ParameterValue): string => [unit.path, id, index].join(' ');
  const parameters = new Map([[keyOf(start), start]]);
  const passed: Abstract[] = [];
  for (const parameter of parameters.values()) {
    for (const caller of callsOfOwner(program, parameter)) {
      const whole = argument(program, caller, parameter.index);
      if (whole === undefined) continue;
      for (const value of possibleValuesOf(parameter.path.reduce((object, name) => program.property(object, name), whole))) {
        if (value.is === 'parameter') parameters.set(keyOf(value), value);
        else passed.push(value);
      }
    }
  }
  return passed;
}

/** The call graph depends on the evaluator, so candidates are found by syntax and only then resolved. */
function callsOfOwner(program: Program, { unit, function: id }: ParameterValue): readonly CallRef[] {
  const facts = unit.facts.functions[id];
  if (facts === undefined) return [];
  if (facts.kind === 'constructor') return constructionsOf(program, unit, facts.class ?? -1);
  const index = callsByTarget(program, unit);
  const candidates = [facts.name ?? [], unit].flat().flatMap((target) => index.get(target) ?? []);
  if (candidates.length > limits.callgraph.callsPerName) return [];
  return candidates.filter((ref) => projectCallees(program, ref).some((fn) => fn.unit === unit && fn.function === id));
}

/** Calls by the name of the callee or, for an import such as `require('./peers')(zk)`, by its file. */
const callsByTarget = defineQuery(
  (program: Program, seenFrom: FileUnit): ReadonlyMap<string | FileUnit, readonly CallRef[]> => {
    const index = new Map<string | FileUnit, CallRef[]>();
    for (const unit of program.files?.flatMap((path) => program.unit(path) ?? []) ?? [seenFrom]) {
      for (const [name, calls] of unit.index.callsNamed) {
        for (const call of calls.filter((one) => one.arguments.length > 0)) {
          const target = calledModule(program, { unit, call }) ?? name;
          const known = index.get(target);
          if (known === undefined) index.set(target, [{ unit, call }]);
          else known.push({ unit, call });
        }
      }
    }
    return index;
  },
  { key: programOrFile },
);

function calledModule(program: Program, { unit, call }: CallRef): FileUnit | undefined {
  const callee = unit.facts.values[call.callee];
  const isWholeModule = callee?.kind === 'module' || (callee?.kind === 'import' && callee.name === 'default');
  const resolved = isWholeModule ? program.binder.resolve(unit.path, callee.specifier) : undefined;
  return resolved?.kind === 'file' ? program.unit(resolved.path) : undefined;
}
