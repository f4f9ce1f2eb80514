/** Names the form of a timeout edit, so that it can be looked up among those that `lab/timeouts` has run. */
import { provenEdits, type DeadlineFacts } from '../../../catalog/index.ts';
import { invocationOperations, libraryCalleeOf, type CallRef, type OperationCallee, type Program } from '../../../link/values/index.ts';
import { optionsPosition } from '../../changes/index.ts';
import { adviceAt } from './advice.ts';

/** The library, the callee, the edited argument and the options with their unit: `axios: axios.get(_, { timeout: ms })`. */
export function editFormAt(program: Program, facts: DeadlineFacts, ref: CallRef): string | undefined {
  const callee = libraryCalleeOf(program, ref);
  const { suggest } = adviceAt(program, facts, ref);
  if (callee === undefined || suggest === undefined) return undefined;
  const position = optionsPosition(program, ref, callee.operation, suggest.argument);
  if (position === undefined) return undefined;
  const options = [`${suggest.option}: ${suggest.value}`, ...(suggest.together ?? []).map(({ option }) => option)];
  return `${callee.library.id}: ${catalogName(callee)}(${'_, '.repeat(position)}{ ${options.join(', ')} })`;
}

/** Whether the lab has seen this edit end a call that hangs without it, and do no harm. */
export function isProvenEdit(program: Program, facts: DeadlineFacts, ref: CallRef): boolean {
  const form = editFormAt(program, facts, ref);
  return form !== undefined && provenEdits.has(form);
}

/** `Kind`, `Kind.member` or `Kind.*` as the catalog has it, whatever name it was imported under. */
function catalogName({ library, operation, name, on }: OperationCallee): string {
  if (on === undefined) return name;
  const members = library.kinds[on.kind]?.members ?? {};
  // A member such as `Redis.Redis` is a reference to a catalog kind, not an operation.
  const member = members[name];
  if (member !== undefined && !('kind' in member)) return `${on.kind}.${name}`;
  const callsKindItself = [true, false].some((construct) => invocationOperations(library, on.kind, construct).includes(operation));
  if (callsKindItself) return on.kind;
  return `${on.kind}.${'*' in members ? '*' : name}`;
}
