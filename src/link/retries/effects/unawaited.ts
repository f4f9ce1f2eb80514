/** What nobody waits for cannot fail the attempt: it is done again only where something that is done after it fails. */
import type { CallEvent, Node } from '../../../extract/file-facts.ts';
import type { Program } from '../../program/program.ts';
import type { FileUnit } from '../../program/unit.ts';
import { enclosing } from '../../tree/enclosing.ts';
import { walk } from '../../tree/walk.ts';
import type { CallRef, Frame } from '../../values/abstract.ts';
import { calledName } from '../judge/names.ts';
import { reachOfCall } from '../tried/reach.ts';

/** A callback may tell of the outcome. */
export function isLeftBehind({ facts: { values } }: FileUnit, { used, arguments: given }: CallEvent): boolean {
  return used === 'dropped' && given.every(({ value }) => values[value]?.kind !== 'function');
}

/** Its failure is caught, and the function neither throws nor answers anything by which its caller could tell. */
export function isKeptQuiet({ unit, call }: CallRef): boolean {
  const facts = unit.facts.functions[call.function];
  const around = facts?.async === true ? enclosing(unit, call).find(({ region, block }) => region.kind === 'try' && block === region.block)?.region : undefined;
  if (facts === undefined || around?.kind !== 'try' || around.catch === undefined) return false;
  const told: Node[] = [];
  walk(around.catch.body, (node) => {
    if (node.kind === 'throw' || node.kind === 'write' || (node.kind === 'call' && !isLogged(unit, node))) told.push(node);
  });
  walk(facts.body, (node) => {
    if (node.kind === 'return' && node.value !== undefined) told.push(node);
  });
  return told.length === 0 && !enclosing(unit, call).some(({ region }) => region.kind === 'loop' && region.span[0] < around.span[0]);
}

const isLogged = (unit: FileUnit, call: CallEvent) => /^(log\w*|debug|info|warn|error|capture\w+|stringify|String)$/.test(calledName(unit, call) ?? '');

export function isInHandler({ unit, call }: CallRef): boolean {
  return enclosing(unit, call).some(({ region, block }) => region.kind === 'try' && region.catch?.body === block);
}

/** Whether one of these calls, later in the text, may fail the attempt. */
export function mayFailAfter(program: Program, at: { readonly unit: FileUnit; readonly frame?: Frame | undefined }, { span }: CallEvent, calls: readonly CallEvent[]): boolean {
  return calls.some((call) => call.span[0] >= span[1] && !isLeftBehind(at.unit, call) && reachOfCall(program, { unit: at.unit, frame: at.frame, call }) !== 'local');
}
