/** What does a call write to a Kubernetes Lease: its holder, its renewal time, its `resourceVersion`? */
import { kubernetesLeaseWrites, type LeaseWriteFacts } from '../../../catalog/index.ts';
import { someCall } from '../../../link/callgraph/index.ts';
import { mentionsLeader } from '../../../link/heuristics/index.ts';
import { argumentIds, arrayElements, callsNamed, enclosing, functionBody, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { absent, argument, fieldsOf, isNullish, projectCallees, unknown } from '../../../link/values/index.ts';
import type { Abstract, CallRef, Program, Ref } from '../../../link/values/index.ts';

export interface LeaseWrite extends CallRef {
  readonly withoutVersion: LeaseWriteFacts['withoutVersion'];
  /** 'unknown': the body is unresolved, or was read from the server and keeps its holder. */
  readonly holder: 'set' | 'cleared' | 'omitted' | 'unknown';
  readonly setsRenewTime: boolean;
  readonly duration: Abstract;
  /** Whether the body has a `resourceVersion`, or the `test` of a JSON patch. */
  readonly precondition: 'yes' | 'no' | 'unknown';
}

export const leaseWritesIn = defineQuery((program: Program, unit: FileUnit): readonly LeaseWrite[] =>
  kubernetesLeaseWrites.flatMap((facts) => callsNamed(unit, facts.methods).map((call) => describeWrite(program, { unit, call }, facts))),
);

/** Whether the call writes a Lease, itself or through project functions. */
export function writesKubernetesLease(program: Program, ref: CallRef): boolean {
  const matches = ({ unit, call }: CallRef): boolean => leaseWritesIn(program, unit).some((write) => write.call === call);
  return matches(ref) || projectCallees(program, ref).some((fn) => someCall(program, fn, { matches }) === 'yes');
}

/** Leases also serve as locks and heartbeats. Only the names in a file show an election. */
export function namesElection({ path, facts, index }: FileUnit): boolean {
  const declared = [...facts.functions, ...facts.bindings, ...facts.classes.flatMap(({ fields }) => fields)].map(({ name = '' }) => name);
  return [...path.split('/').slice(-1), ...declared, ...index.texts].some(mentionsLeader);
}

function describeWrite(program: Program, ref: CallRef, facts: LeaseWriteFacts): LeaseWrite {
  const body = bodyOf(program, ref, facts);
  const patch = operationsOf(program, body);
  const inBody = (section: string, name: string): Abstract =>
    patch === undefined ? fieldOf(program, fieldOf(program, body, section), name) : patchedValue(program, patch, section, name);
  const inSpec = (name: string): Abstract => assignedBefore(program, ref, name) ?? inBody('spec', name);
  const version = assignedBefore(program, ref, 'resourceVersion') ?? inBody('metadata', 'resourceVersion');
  const hasTest = patch?.some((operation) => textAt(program, operation, 'op') === 'test') === true;
  return {
    ...ref,
    withoutVersion: facts.withoutVersion,
    holder: holderOf(inSpec('holderIdentity')),
    setsRenewTime: isWritten(inSpec('renewTime')),
    duration: inSpec('leaseDurationSeconds'),
    precondition: hasTest ? 'yes' : preconditionOf(ref.unit, version),
  };
}

/** The body may have the field. A field that is written with an unresolved value evaluates to another unknown. */
const UNRESOLVED = unknown('the body of the request is unresolved');
const CLEARED: Abstract = { is: 'constant', value: null };

function isWritten(value: Abstract): boolean {
  return value !== UNRESOLVED && !isNullish(value);
}

function holderOf(value: Abstract): LeaseWrite['holder'] {
  if (value === UNRESOLVED) return 'unknown';
  if (value.is === 'undefined') return 'omitted';
  return value.is === 'constant' && (value.value === null || value.value === '') ? 'cleared' : 'set';
}

function preconditionOf({ facts, index }: FileUnit, version: Abstract): LeaseWrite['precondition'] {
  if (isWritten(version)) return 'yes';
  // A helper or a branch may add it to the body.
  const mayBeAdded =
    index.texts.includes('test') || facts.values.some((value) => value.kind === 'member' && value.property === 'resourceVersion');
  return version === UNRESOLVED || mayBeAdded ? 'unknown' : 'no';
}

function bodyOf(program: Program, ref: CallRef, facts: LeaseWriteFacts): Abstract {
  const first = argument(program, ref, 0) ?? UNRESOLVED;
  return first.is === 'object' ? program.property(first, 'body') : (argument(program, ref, facts.body) ?? UNRESOLVED);
}

function fieldOf(program: Program, object: Abstract, name: string): Abstract {
  if (object.is !== 'object') return object.is === 'undefined' ? absent : UNRESOLVED;
  const field = fieldsOf(program, object.ref).findLast(({ key }) => key === name);
  if (field !== undefined) return writtenValue(program, field.ref);
  return program.property(object, name).is === 'undefined' ? absent : UNRESOLVED;
}

function writtenValue(program: Program, ref: Ref): Abstract {
  const value = program.evaluate(ref);
  return isNullish(value) ? CLEARED : value;
}

/** The elements of a JSON patch. Undefined for any other body. */
function operationsOf(program: Program, body: Abstract): readonly Abstract[] | undefined {
  return body.is === 'array' ? arrayElements(body.ref.unit, body.ref.id)?.map((id) => program.evaluate({ ...body.ref, id })) : undefined;
}

/** `id` of `{ op: 'replace', path: '/spec/holderIdentity', value: id }`. */
function patchedValue(program: Program, patch: readonly Abstract[], section: string, name: string): Abstract {
  for (const operation of patch.filter((one) => textAt(program, one, 'op') !== 'test')) {
    const path = textAt(program, operation, 'path');
    const value = textAt(program, operation, 'op') === 'remove' ? CLEARED : fieldOf(program, operation, 'value');
    if (path === undefined) return UNRESOLVED;
    if (path === `/${section}`) return fieldOf(program, value, name);
    if (path === `/${section}/${name}`) return value;
  }
  return patch.length === 0 ? UNRESOLVED : absent;
}

function textAt(program: Program, object: Abstract, name: string): string | undefined {
  const value = program.property(object, name);
  return value.is === 'constant' ? String(value.value) : undefined;
}

/** The last of `lease.spec.name = value`, `lease.spec = { name }` and `Object.assign(lease.spec, { name })` in the blocks around the call. */
function assignedBefore(program: Program, { unit, call }: CallRef, name: string): Abstract | undefined {
  const blocks = [functionBody(unit, call.function), ...enclosing(unit, call).map(({ block }) => block)];
  const inObject = (id: ValueId): Abstract => fieldOf(program, program.evaluate({ unit, id }), name);
  return blocks
    .flat()
    .filter(({ span }) => span[1] <= call.span[0])
    .flatMap((node) => {
      if (node.kind === 'call') return unit.callName(node) === 'assign' ? argumentIds(node).map(inObject) : [];
      if (node.kind !== 'write' || node.target.kind !== 'member') return [];
      if (node.target.property === name) return [node.value === undefined ? CLEARED : writtenValue(program, { unit, id: node.value })];
      return node.target.property === 'spec' && node.value !== undefined ? [inObject(node.value)] : [];
    })
    .findLast((value) => value !== UNRESOLVED && value !== absent);
}
