/** The handlers that Cloudflare calls in a Worker without a registration in the code. */
import { workerClassesModule } from '../../catalog/index.ts';
import { callsNamed, type FileUnit } from '../../link/ir/index.ts';
import { textOf, type Program } from '../../link/values/index.ts';
import { functionsOf, workerHandlers, type Entry } from '../../models/entries/index.ts';

const TRIGGERS = new Map<string, Entry['by']>([
  ['scheduled', 'cron'],
  ['alarm', 'cron'],
  ['queue', 'message'],
  ['email', 'message'],
  ['tail', 'message'],
  ['tailStream', 'message'],
]);
/** The triggers in `WorkerGlobalScopeEventMap` of @cloudflare/workers-types. */
const GLOBAL_EVENTS: readonly string[] = ['fetch', 'scheduled', 'queue'];

/** `export default { fetch, scheduled }`, and the methods of `class Room extends DurableObject`. */
export function workerEntriesIn(program: Program, unit: FileUnit): readonly Entry[] {
  const exported = workerHandlers(program, unit).map(({ name, member = name, span, handlers }): Entry => ({
    what: member,
    by: TRIGGERS.get(member) ?? 'request',
    paths: [],
    span,
    handlers,
  }));
  return [
    ...exported,
    ...eventListeners(program, unit),
    ...classEntries(unit).filter(({ span }) => !exported.some((other) => other.span[0] === span[0])),
  ];
}

/** `addEventListener('fetch', (event) => event.respondWith(handle(event.request)))`. */
function eventListeners(program: Program, unit: FileUnit): readonly Entry[] {
  return callsNamed(unit, ['addEventListener']).flatMap((call): readonly Entry[] => {
    const [event, listener] = call.arguments;
    const what = textOf(unit.value(event?.value)) ?? '';
    if (listener === undefined || !GLOBAL_EVENTS.includes(what) || unit.value(unit.receiverId(call) ?? call.callee)?.kind !== 'global')
      return [];
    const handlers = functionsOf(program, { unit, id: listener.value }, 0);
    return handlers.length === 0 ? [] : [{ what, by: TRIGGERS.get(what) ?? 'request', paths: [], span: call.span, handlers }];
  });
}

/** A method that the class calls itself counts as a helper. */
function classEntries(unit: FileUnit): readonly Entry[] {
  const { classes } = unit.facts;
  return classes.flatMap((owner) => {
    const base = unit.value(owner.extends);
    if (base?.kind !== 'import' || base.specifier !== workerClassesModule) return [];
    const helpers = unit.facts.values.flatMap((value) =>
      value.kind === 'member' && unit.value(value.object)?.kind === 'this' ? [value.property] : [],
    );
    return owner.methods
      .filter(({ name }) => !helpers.includes(name))
      .map(({ name, function: id }): Entry => ({
        what: `${owner.name ?? base.name}.${name}`,
        by: TRIGGERS.get(name) ?? 'request',
        paths: [],
        span: unit.function(id)?.nameSpan ?? owner.nameSpan,
        handlers: [{ is: 'function', unit, function: id }],
      }));
  });
}
