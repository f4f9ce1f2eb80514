/**
 * Recognises a client that replaces the production client during development:
 * `isLocal ? new S3Client({ endpoint: 'http://localhost:4566' }) : new S3Client({})`. Only the production client is reported.
 */
import { EMULATOR_NAME } from '../../../link/heuristics/index.ts';
import { literalProperties, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import {
  callees,
  knownPrefix,
  possibleValuesOf,
  runsWhenDeployed,
  type Abstract,
  type CallRef,
  type Program,
} from '../../../link/values/index.ts';
import { clientOutcome } from '../clients/client-outcome.ts';
import type { ClientUse } from '../clients/uses.ts';
import { clientOf, type Client } from '../model/client.ts';

/** Whether this client is local, and one of its calls may run on a production client instead. */
export function isDevelopmentSubstitute(program: Program, { creation, value }: Client, uses: readonly ClientUse[]): boolean {
  const locality = localityOf(program, creation);
  if (locality === 'remote') return false;
  return uses
    .flatMap(({ ref }) => callees(program, ref))
    .some((callee) => {
      const other = callee.is === 'operation' ? clientOf(program, callee.on) : undefined;
      if (other === undefined || other.creation.call === creation.call || localityOf(program, other.creation) !== 'remote') return false;
      // `host ?? 'localhost'` also runs in production. For a cloud service, though, localhost can only be an emulator.
      return locality === 'local' || (value.library.category === 'cloud' && clientOutcome(program, other).kind === 'set');
    });
}

const LOCAL_ADDRESS = /^(?:[a-z][a-z+]{0,20}:\/\/)?(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1\])(?:[:/]|$)/i;

/** Where a client connects to, judging by the conditions around its construction and by its arguments and options. */
function localityOf(program: Program, { unit, call, frame }: CallRef): 'local' | 'local-by-default' | 'remote' {
  if (!runsWhenDeployed(program, unit, call)) return 'local';
  const settings = call.arguments.flatMap(({ value: id }) =>
    unit.value(id)?.kind === 'object' ? literalProperties(unit, id).map(({ value }) => value) : [id],
  );
  if (settings.some((id) => namesEmulator(unit, id))) return 'local';
  const isLocal = (address: Abstract): boolean => LOCAL_ADDRESS.test(knownPrefix(program, address));
  const possibleValues = settings.map((id) => possibleValuesOf(program.evaluate({ unit, id, frame })));
  if (possibleValues.some((values) => values.every(isLocal))) return 'local';
  return possibleValues.some((values) => values.some(isLocal)) ? 'local-by-default' : 'remote';
}

/** `this.emulatorHost`, `emulatorHost`. */
function namesEmulator(unit: FileUnit, id: ValueId): boolean {
  const value = unit.value(id);
  if (value?.kind === 'member') return typeof value.property === 'string' && EMULATOR_NAME.test(value.property);
  return value?.kind === 'variable' && EMULATOR_NAME.test(unit.binding(value.binding)?.name ?? '');
}
