/**
 * Finds the role of each connection that a factory returns. Bull calls `createClient(type)` with `'client'`, `'subscriber'` or
 * `'bclient'`, and only some of those roles may have a command timeout.
 */
import { factsOf } from '../../../link/callgraph/index.ts';
import { Mentions } from '../../../link/dataflow/index.ts';
import { equalitiesOf, innerBlocks, isRegion, type Block, type FileUnit, type SwitchRegion, type ValueId } from '../../../link/ir/index.ts';
import { creationOptions, optionAt, possibleValuesOf, type CallRef, type FunctionValue, type Program } from '../../../link/values/index.ts';

type Roles = readonly string[];

interface FactoryConnection {
  readonly creation: CallRef;
  readonly roles: Roles;
  /** `new Redis(url, type === 'client' ? { commandTimeout } : waiting)`. Which role gets the timeout is not decided. */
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
  allRoles: Roles,
  timeout: string,
): readonly FactoryConnection[] {
  const { unit, frame } = factory;
  const facts = factsOf(factory);
  const role = facts?.parameters[0]?.value;
  const returns = guardedReturns(unit, facts?.body ?? [], role, []);
  const mayHaveTimeout = (creation: CallRef): boolean =>
    possibleValuesOf(optionAt(program, creationOptions(program, creation), timeout)).some(({ is }) => is !== 'undefined');
  const remainingRoles = allRoles.filter((role) => !returns.some(({ roles }) => roles.includes(role)));
  return returns.flatMap(({ value, roles }) => {
    const results = value === undefined ? [] : possibleValuesOf(program.evaluate({ unit, id: value, frame }));
    const creations = results.flatMap((result) => (result.is === 'library' ? (result.creation ?? []) : []));
    const dependsOnRole = role !== undefined && value !== undefined && new Mentions(unit, [role]).in(value);
    const mayBeBounded = dependsOnRole && creations.some(mayHaveTimeout);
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
