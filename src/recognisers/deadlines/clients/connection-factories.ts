/**
 * Finds the role of each connection that a factory returns. Bull calls `createClient(type)` with `'client'`, `'subscriber'` or
 * `'bclient'`, and only some of those roles may have a command timeout.
 */
import { factsOf } from '../../../link/callgraph/index.ts';
import { flowsFrom, Mentions } from '../../../link/dataflow/index.ts';
import {
  ALIAS,
  CONTENTS,
  equalitiesOf,
  innerBlocks,
  isRegion,
  type Block,
  type FileUnit,
  type SwitchRegion,
  type ValueId,
} from '../../../link/ir/index.ts';
import { creationOptions, isDisablingValue, optionAt, possibleValuesOf } from '../../../link/values/index.ts';
import type { CallRef, FunctionValue, Program } from '../../../link/values/index.ts';

type Roles = readonly string[];

interface FactoryConnection {
  readonly creation: CallRef;
  readonly roles: Roles;
  /** `new Redis(url, type === 'client' ? { commandTimeout } : waiting)`. An ordinary connection may get the timeout. */
  readonly mayBeBounded: boolean;
}

interface GuardedReturn {
  readonly value: ValueId | undefined;
  /** The roles that the enclosing `case` or `if` tests for. Empty for an unguarded return. */
  readonly roles: Roles;
}

/** The connections that a factory returns, with their roles. An unguarded `return` gets the roles left over by the guarded ones. */
export function factoryConnections(
  program: Program,
  factory: FunctionValue,
  { names: allRoles, waiting, timeout }: { readonly names: Roles; readonly waiting: Roles; readonly timeout: string },
): readonly FactoryConnection[] {
  const { unit, frame } = factory;
  const facts = factsOf(factory);
  const role = facts?.parameters[0]?.value;
  const returns = guardedReturns(unit, facts?.body ?? [], role, []);
  const mayHaveTimeout = (creation: CallRef): boolean =>
    possibleValuesOf(optionAt(program, creationOptions(program, creation), timeout)).some(
      (one) => one.is !== 'undefined' && !isDisablingValue(one),
    );
  // The arms of `type === 'client' ? a : b` that no ordinary connection takes.
  const waitingArms = unit.facts.values.flatMap((value) => {
    const tested = value.kind === 'choice' && value.test !== undefined ? testedRoles(unit, value.test, role) : [];
    return value.kind === 'choice' && tested.length > 0 ? [value.options[tested.every((one) => waiting.includes(one)) ? 0 : 1]] : [];
  });
  const writesTimeout = (value: ValueId, skipped: readonly (ValueId | undefined)[]): boolean =>
    flowsFrom(unit, value, {
      edges: [...ALIAS, ...CONTENTS, 'argument'],
      barrier: (_, id) => skipped.includes(id),
      matches: (one, id) => !skipped.includes(id) && one.kind === 'object' && one.members.some((it) => 'key' in it && it.key === timeout),
    }).found;
  const remainingRoles = allRoles.filter((role) => !returns.some(({ roles }) => roles.includes(role)));
  return returns.flatMap(({ value, roles }) => {
    const results = value === undefined ? [] : possibleValuesOf(program.evaluate({ unit, id: value, frame }));
    const creations = results.flatMap((result) => (result.is === 'library' ? (result.creation ?? []) : []));
    const dependsOnRole = role !== undefined && value !== undefined && new Mentions(unit, [role]).in(value);
    const isOnlyOnWaiting = dependsOnRole && writesTimeout(value, []) && !writesTimeout(value, waitingArms);
    const mayBeBounded = dependsOnRole && creations.some(mayHaveTimeout) && !isOnlyOnWaiting;
    return creations.map((creation) => ({ creation, roles: roles.length > 0 ? roles : remainingRoles, mayBeBounded }));
  });
}

function guardedReturns(unit: FileUnit, block: Block, roleParameter: ValueId | undefined, roles: Roles): readonly GuardedReturn[] {
  return block.flatMap((node) => {
    if (node.kind === 'return') return [{ value: node.value, roles }];
    if (!isRegion(node)) return [];
    if (node.kind === 'switch' && node.subject === roleParameter)
      return labelledCases(unit, node).flatMap(([body, labels]) => guardedReturns(unit, body, roleParameter, labels));
    const tested = node.kind === 'branch' ? testedRoles(unit, node.test, roleParameter) : [];
    // The first block of a branch is the one that runs when its test holds.
    return innerBlocks(node).flatMap((inner, index) =>
      guardedReturns(unit, inner, roleParameter, index === 0 && tested.length > 0 ? tested : roles),
    );
  });
}

/** Each case body with its labels, including those that fall through: `case 'subscriber': case 'bclient': return …`. */
function labelledCases(unit: FileUnit, { cases }: SwitchRegion): readonly (readonly [Block, Roles])[] {
  let fallingThrough: Roles = [];
  return cases.map(({ test, body }) => {
    const labels = [...fallingThrough, ...roleLiteral(unit, test)];
    fallingThrough = body.length === 0 ? labels : [];
    return [body, labels];
  });
}

/** `type === 'client'` */
function testedRoles(unit: FileUnit, test: ValueId, roleParameter: ValueId | undefined): Roles {
  return equalitiesOf(unit.facts, test).flatMap(({ subject, label }) => (subject === roleParameter ? roleLiteral(unit, label) : []));
}

function roleLiteral(unit: FileUnit, id: ValueId | undefined): Roles {
  const value = unit.value(id);
  return value?.kind === 'constant' && typeof value.value === 'string' ? [value.value] : [];
}
