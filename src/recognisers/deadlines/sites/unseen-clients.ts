/** Finds remote calls on clients that are constructed outside the analysed code, so that their timeouts cannot be checked. */
import type { LibraryFacts } from '../../../catalog/schema.ts';
import { allUnits, operationsIn, unitsInScope } from '../../../link/callgraph/index.ts';
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { CLIENT_FACTORY, HTTP_CLIENT_NAME, HTTP_REQUEST_METHOD, TIME_LIMIT_WORDS } from '../../../link/heuristics/index.ts';
import { locate, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import type { UnseenClient } from '../../../link/program-facts.ts';
import { defineQuery, programOrFile, withLimitsAttributedTo } from '../../../link/query/index.ts';
import { argument, callees, calleeText, knownPrefix, possibleValuesOf } from '../../../link/values/index.ts';
import type { Callee, CallRef, Program } from '../../../link/values/index.ts';
import { injectedClientCall, isUnresolvedCallee, presumedPaymentOperation } from '../../../models/summaries/index.ts';
import { isRemote } from '../model/callees.ts';
import { isInjectedWithoutModule } from '../nest/modules.ts';
import { boundAround } from '../timers/bounds.ts';
import { clientNameAt } from './client-name.ts';

/** One site for each client, at its first call in the program. */
export function unseenClientsOf(program: Program, unit: FileUnit): readonly UnseenClient[] {
  return [...firstCallsIn(program, unit)].filter(([key]) => firstFileUsing(program, unit, key) === unit).map(([, site]) => site);
}

/** The first file that calls the client. A key includes the package, so only the package of `from` is searched. */
const firstFileUsing = defineQuery(
  (program: Program, from: FileUnit, key: string): FileUnit | undefined => {
    const packagePath = program.binder.packageOf(from.path);
    return unitsInScope(program, from).find(
      (unit) => program.binder.packageOf(unit.path) === packagePath && firstCallsIn(program, unit).has(key),
    );
  },
  { key: programOrFile, variant: (_program, _from, key) => key },
);

/** The first call on each unseen client in the file, by a key that identifies the client across files. */
const firstCallsIn = defineQuery((program: Program, unit: FileUnit): ReadonlyMap<string, UnseenClient> => {
  const sites = new Map<string, UnseenClient>();
  for (const call of unit.facts.calls) {
    const isWaitedForHere = call.used !== 'kept' && call.used !== 'dropped';
    if (call.construct || !isWaitedForHere) continue;
    const client = withLimitsAttributedTo(unit, call.span, () => unboundedClientAt(program, { unit, call }));
    if (client === undefined) continue;
    const { family, module, isImported } = client;
    const key = JSON.stringify([program.binder.packageOf(unit.path), family, isImported && module, clientNameAt({ unit, call }, family)]);
    if (!sites.has(key)) sites.set(key, { location: locate(unit, call.span), callee: calleeText(unit, call), module });
  }
  return sites;
});

interface ClientIdentity {
  /** `database`, `http`, or the id of a vendor's library. */
  readonly family: string;
  readonly module: string | undefined;
  /** The client itself comes from that module, and not only its type. */
  readonly isImported: boolean;
}

function unboundedClientAt(program: Program, { unit, call }: CallRef): ClientIdentity | undefined {
  const client = unseenClientAt(program, { unit, call });
  return client !== undefined && !namesTimeLimit(unit, call) && boundAround(program, unit, call) === undefined ? client : undefined;
}

/** An injected client does not count as unseen if the program creates a client of the same family, since it is probably that one. */
function unseenClientAt(program: Program, ref: CallRef): ClientIdentity | undefined {
  const [callee, ...others] = callees(program, ref);
  const family = callee !== undefined && others.length === 0 ? familyAt(program, ref, callee) : undefined;
  if (family === undefined) return undefined;
  const { unit, call } = ref;
  const chain = receiverChain(unit, call);
  const values = chain.flatMap((id) => possibleValuesOf(program.evaluate({ unit, id })));
  const isCreatedInProject = values.some((value) => value.is === 'unknown' && value.made !== undefined && createsClient(value.made));
  if (isCreatedInProject) return undefined;
  const imported = values.find((value) => value.is === 'external');
  if (imported !== undefined) return { family, module: imported.package, isImported: true };
  const isGlobal = values.some((value) => value.is === 'global');
  if (!isGlobal && (program.files === undefined || programCreatesFamily(program, family))) return undefined;
  return { family, module: callee?.is === 'operation' ? callee.library.id : undefined, isImported: false };
}

/** The family of the client that a call uses: `database` for `pool.query(…)` on a `pool: Pool`, `payment` for `gateway.charge(order)`. */
function familyAt(program: Program, ref: CallRef, callee: Callee): string | undefined {
  if (isRemote(callee)) {
    const { on, operation, library } = callee;
    // A socket that is passed in is already connected, often by the other side.
    if (library.category === 'realtime') return undefined;
    const mayHang = Object.values(library.deadlines ?? {}).some(({ byDefault }) => byDefault.kind === 'none');
    const needsTimeout = mayHang && operation.judged === 'client' && operation.blocking !== true && operation.stream !== true;
    return needsTimeout && on?.injected === true && !isInjectedWithoutModule(program, callee) ? familyOf(library) : undefined;
  }
  if (!isUnresolvedCallee(callee)) return undefined;
  const presumed = injectedClientCall(program, ref, callee)?.callee;
  if (presumed?.is === 'operation') return familyOf(presumed.library);
  if (presumedPaymentOperation(ref, callee) !== undefined) return 'payment';
  return isHttpRequest(program, ref) ? 'http' : undefined;
}

function familyOf({ category, id }: LibraryFacts): string {
  return category === 'vendor' || category === 'cloud' ? id : category;
}

/** `http.get(url)`, `client.post('https://…')`, `await api.get('/users')`, and not the route `api.get('/users', handler)`. */
function isHttpRequest(program: Program, ref: CallRef): boolean {
  const { unit, call } = ref;
  const address = HTTP_REQUEST_METHOD.test(unit.callName(call)) ? argument(program, ref, 0) : undefined;
  if (address === undefined || argument(program, ref, -1)?.is === 'function') return false;
  const start = knownPrefix(program, address);
  if (/^https?:\/\//.test(start) || (start.startsWith('/') && call.used === 'awaited')) return true;
  return HTTP_CLIENT_NAME.test(unit.identifier(unit.receiverId(call) ?? call.callee) ?? '');
}

/** Every prefix of `db.collection('users').find`. */
function receiverChain(unit: FileUnit, call: CallEvent): readonly ValueId[] {
  return sourcesOf(unit, call.callee, {
    edges: ['awaited'],
    follow: (value, id) => {
      const inner = value.kind === 'member' ? value.object : unit.callOf(id)?.callee;
      return inner === undefined ? undefined : [inner];
    },
  }).ids;
}

/** Whether the call looks like a client construction: `new Unknown()` or `createClient()`. Such a client gets a hotspot there instead. */
function createsClient({ unit, call }: CallRef): boolean {
  return call.construct || CLIENT_FACTORY.test(unit.callName(call));
}

/** Whether an argument or option is named like a time limit: `api.get(url, { timeout })` or `api.get(url, signal)`. */
function namesTimeLimit(unit: FileUnit, call: CallEvent): boolean {
  return call.arguments.some(({ value: id }) => {
    const value = unit.value(id);
    const names =
      value?.kind === 'object'
        ? value.members.map((member) => (member.kind === 'property' ? member.key : ''))
        : [unit.identifier(id) ?? ''];
    return names.some((name) => TIME_LIMIT_WORDS.test(name.toLowerCase()));
  });
}

/** Whether the program creates a client of the family. Files that import such a library are tried first, which usually ends the search. */
const programCreatesFamily = defineQuery((program: Program, family: string): boolean => {
  const packages = new Set(
    program.catalog.libraries.filter((library) => familyOf(library) === family).flatMap((library) => library.packages),
  );
  const likely = allUnits(program).filter(({ facts }) => facts.imports.some(({ specifier }) => packages.has(specifier)));
  // An HTTP agent is given to requests, and is not called itself.
  return [...likely, ...allUnits(program)].some((unit) =>
    operationsIn(program, unit, 'client').some(
      ({ call, callee }) => familyOf(callee.library) === family && !calleeText(unit, call).endsWith('Agent'),
    ),
  );
});
