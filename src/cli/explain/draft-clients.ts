/** Drafts `clients` entries from the uses of a package. What the uses do not show is assumed to be unsafe, so it gives no pass. */
import { ATTEMPTS_KEY, EXPIRY_KEY, RELEASING_NAME, SERVICE_CLIENT_CLASS, spacedWords, unitOfName } from '../../link/index.ts';
import { RESULT, type PackageUse } from '../../recognisers/index.ts';
import type { ClientSetting } from '../../settings/index.ts';

interface Draft {
  readonly name: string;
  readonly is: ClientSetting['is'];
  readonly use: PackageUse;
}

/** Lines of YAML, one entry for each export that the settings do not describe yet. */
export function draftClients(uses: readonly PackageUse[]): readonly string[] {
  const isRecognised = uses.some(({ kinds }) => kinds.length > 0);
  const candidates = uses.filter((use) => (isRecognised ? looksRemote(use) : use.isWaited));
  const drafts = new Map<string, Draft>();
  for (const draft of candidates.flatMap((use) => draftOf(requestBehind(use, uses) ?? use) ?? [])) {
    const key = `${draft.use.module} ${draft.name}`;
    const known = drafts.get(key);
    // `await connect()` looks like a call until a method of its result is used.
    if (known === undefined || (known.is === 'remote-call' && draft.is === 'client')) drafts.set(key, draft);
  }
  return [...drafts.values()].flatMap((draft) => {
    const { name, is, use } = draft;
    const calls = uses.filter(({ module, path }) => module === use.module && exportName(path) === name);
    const writes = is === 'client' ? writingMethodsOf(draft, uses).filter((method) => !drafts.has(`${use.module} ${method}`)) : [];
    return [
      ...linesOf(draft, [...(is === 'remote-call' ? [effectField(calls)] : []), ...fieldsOf(draft, calls)]),
      ...writes.flatMap((method) => linesOf({ name: method, is: 'remote-call', use }, ['effect: write # assumed'])),
    ];
  });
}

function linesOf({ name, is, use }: Draft, fields: readonly string[]): readonly string[] {
  const all = [`export: ${JSON.stringify(name)}`, `is: ${is}`, ...fields];
  return [`  - module: ${JSON.stringify(use.module)}`, ...all.map((field) => `    ${field}`)];
}

/** A name shows the effect of few calls, so the draft asks for it. */
function effectField(calls: readonly PackageUse[]): string {
  const isRead = calls.some(({ effect }) => effect === 'read') && !calls.some(({ effect }) => effect === 'write');
  return `effect: ${isRead ? 'read' : 'write'} # assumed; is it read, idempotent or write?`;
}

function writingMethodsOf({ name, use: { module } }: Draft, uses: readonly PackageUse[]): readonly string[] {
  const methods = uses.filter((use) => use.module === module && makerOf(use) === name && use.effect === 'write');
  return [...new Set(methods.map(({ path }) => exportName(path)))].filter((method) => method !== name);
}

/** `(await chargeCard(order)).receipt()` uses the result of a request, which is no client. `await acme.createClient()` is one. */
function requestBehind(use: PackageUse, uses: readonly PackageUse[]): PackageUse | undefined {
  const maker = makerOf(use);
  if (maker === undefined || SERVICE_CLIENT_CLASS.test(maker)) return undefined;
  return uses.find((one) => one.module === use.module && one.isWaited && exportName(one.path) === maker && one.effect !== undefined);
}

function looksRemote({ kinds, isWaited, effect }: PackageUse): boolean {
  return kinds.length > 0 || (isWaited && effect !== undefined);
}

/** The export on whose result or instance the call is made. */
function makerOf({ path }: PackageUse): string | undefined {
  return path.includes(RESULT) ? exportName(path.slice(0, path.indexOf(RESULT))) : undefined;
}

function draftOf(use: PackageUse): Draft | undefined {
  const { path, form, kinds, callbackAt, declaredAs } = use;
  if (declaredAs !== undefined || form === 'decorator') return undefined;
  const [kind] = kinds;
  if (kind === 'lock' || kind === 'retry') {
    const isHelper = kind === 'retry' ? callbackAt !== undefined : !RELEASING_NAME.test(spacedWords(path.at(-1) ?? ''));
    return form === 'call' && isHelper ? { name: exportName(path), is: kind, use } : undefined;
  }
  const maker = makerOf(use);
  if (maker !== undefined) return { name: maker, is: 'client', use };
  return { name: exportName(path), is: form === 'call' ? 'remote-call' : 'client', use };
}

function exportName(path: readonly string[]): string {
  const names = path.length === 0 || path[0] === RESULT ? ['default', ...path] : path;
  return names.filter((step) => step !== RESULT).join('.');
}

function fieldsOf({ is, use: { callbackAt, numberAt } }: Draft, calls: readonly PackageUse[]): readonly string[] {
  const runs = callbackAt === undefined ? [] : [`runs: ${callbackAt}`];
  const place = (pattern: RegExp, guess: string, position?: number, more = ''): string => {
    const seen = calls.flatMap(({ options }) => options).find(({ option }) => pattern.test(spacedWords(option)));
    if (seen === undefined) return `{ ${position === undefined ? `option: ${guess}` : `argument: ${position}`}${more} } # assumed`;
    const words = spacedWords(seen.option);
    const unit = [seen.option, ...words.split(' ')].map(unitOfName).find(Boolean);
    const measure = unit === 's' ? ', unit: s' : / retr(?:y|ies) /.test(words) && is === 'retry' ? ', counts: retries' : '';
    return `{ argument: ${seen.argument}, option: ${JSON.stringify(seen.option)}${measure}${more} }${more && ' # default assumed'}`;
  };
  switch (is) {
    case 'client':
    case 'remote-call':
      return [`timeout: ${place(/^(?!.* (?:connect|connection|idle|visibility) ).* (?:timeout|deadline) /, 'timeout')}`];
    case 'retry':
      return [
        ...runs,
        `attempts: ${place(ATTEMPTS_KEY, 'attempts', numberAt, ', default: endless')}`,
        'delay: constant # assumed',
        'jitter: false # assumed',
      ];
    case 'lock':
      return [...runs, `ttl: ${place(EXPIRY_KEY, 'ttl', numberAt)}`, 'ownerChecked: false # assumed', 'fencingToken: false # assumed'];
  }
}
