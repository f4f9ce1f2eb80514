/**
 * Recognises a client that replaces the production client during development:
 * `isLocal ? new S3Client({ endpoint: 'http://localhost:4566' }) : new S3Client({})`. Only the production client is reported.
 */
import { POSSIBLE_ADDRESS_OPTION } from '../../../link/heuristics/index.ts';
import { literalProperties, type ValueId } from '../../../link/ir/index.ts';
import {
  callees,
  EVIDENCE,
  inProduction,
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
  if (!runsWhenDeployed(program, unit, call, EVIDENCE.hint)) return 'local';
  const settings = call.arguments.flatMap(({ value: id }): readonly { readonly key: string; readonly value: ValueId }[] =>
    unit.value(id)?.kind === 'object' ? literalProperties(unit, id) : [{ key: 'address', value: id }],
  );
  const addresses = settings.filter(({ key }) => POSSIBLE_ADDRESS_OPTION.test(key));
  // `endpoint: this.emulatorHost` is not set in production.
  if (addresses.some(({ value: id }) => inProduction(program, unit, id, EVIDENCE.hint) === false)) return 'local';
  const isLocal = (address: Abstract): boolean => LOCAL_ADDRESS.test(knownPrefix(program, address));
  const possibleValues = settings.map(({ value: id }) => possibleValuesOf(program.evaluate({ unit, id, frame })));
  if (possibleValues.some((values) => values.every(isLocal))) return 'local';
  return possibleValues.some((values) => values.some(isLocal)) ? 'local-by-default' : 'remote';
}
