/** Which functions process the jobs of a queue? They are matched by the queue object or by the queue's name. */
import { groupBy } from '../../../base/group-by.ts';
import type { LibraryFacts } from '../../../catalog/schema.ts';
import { callersOf, factsOf, functionOf, operationsPerClient, unitsInScope } from '../../../link/callgraph/index.ts';
import { contains, enclosing, equalitiesOf, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { defineQuery, programOrFile } from '../../../link/query/index.ts';
import { argument, calleeOf, creationOptions, creationsOf, libraryCalleeOf, libraryCallees, optionAt } from '../../../link/values/index.ts';
import type { Callee, CallRef, FunctionValue, OperationCallee, Program } from '../../../link/values/index.ts';
import { indirectRegistrationsIn, processMethodsOf, registrantsOf, subclassOf, withReceiver } from '../../../models/entries/index.ts';
import type { IndirectRegistration } from '../../../models/entries/index.ts';
import { lookUpOption, type OptionLookupResult } from '../../../models/settings/index.ts';
import type { OptionSite } from '../options/site.ts';
import { isActivityProxy, proxiedActivities } from './activity-proxies.ts';
import { decoratedMethods, functionsPassedAt, stringConstant } from './call-inputs.ts';
import { injectedQueueNames, queuesWithDefaultsOf } from './registered-queues.ts';

/** A call that creates a queue or adds a job to one. */
type QueueCall = Pick<OptionSite, 'callee' | 'ref' | 'bulkName'>;

interface JobHandler {
  readonly library: string;
  /** The call that created the queue, or the queue's name. */
  readonly queue: CallEvent | string;
  /** Set if the handler takes only the jobs with this name. */
  readonly job: string | undefined;
  /** The call that registers it on a queue object. */
  readonly registration?: CallRef;
  readonly fn: FunctionValue;
  readonly indirect?: IndirectRegistration;
}

export type RegisteredHandler = Pick<JobHandler, 'fn' | 'indirect'>;

export function jobHandlers(program: Program, site: QueueCall): readonly FunctionValue[] {
  return registeredHandlers(program, site).map(({ fn }) => fn);
}

/** Of the registrations that a helper or base class makes for its users, the one that is made in this frame. */
export function jobRegistrationAt(program: Program, ref: CallRef): IndirectRegistration | undefined {
  const all = allHandlers(program, ref.unit).flatMap(({ indirect }) => (indirect?.ref.call === ref.call ? indirect : []));
  return registrantsOf(ref).flatMap((registrant) => all.filter(({ by }) => by === registrant))[0];
}

/** One `new Queue(name)` in a factory or base class makes a queue for each of its users. */
export function isOtherQueue(program: Program, { callee, ref }: QueueCall, registration: CallRef): boolean {
  const queuesOf = ({ on }: OperationCallee): readonly CallRef[] => (on === undefined ? [] : creationsOf(on));
  const added = callee.operation.is === 'client' ? [ref] : queuesOf(callee);
  const processed = libraryCallees(program, registration).flatMap(queuesOf);
  const differ = (...pair: readonly CallRef[]): boolean => {
    const names = pair.map((creation) => nameArgument(program, creation));
    const [a, b] = names.includes(undefined) ? pair.map(subclassOf) : names;
    return a !== undefined && b !== undefined && a !== b;
  };
  return added.length > 0 && processed.length > 0 && added.every((one) => processed.every((other) => differ(one, other)));
}

export function registeredHandlers(program: Program, site: QueueCall): readonly RegisteredHandler[] {
  const { callee, ref } = site;
  if (isActivityProxy(callee)) return proxiedActivities(program, ref);
  const creation = callee.operation.is === 'client' ? ref : callee.on?.creation;
  const names = creation === undefined ? injectedQueueNames(program, ref) : queueNames(program, creation, callee);
  if (creation === undefined && names.length === 0) return [];
  const job = jobName(program, site);
  return allHandlers(program, ref.unit)
    .filter(({ library }) => library === queueLibrary(callee.library))
    .filter(({ queue }) => (typeof queue === 'string' ? names.includes(queue) : queue === creation?.call))
    .filter(({ registration }) => registration === undefined || !isOtherQueue(program, site, registration))
    .filter((handler) => job === undefined || handler.job === undefined || handler.job === job);
}

/** For each call that makes several queues of a library, the handlers of all of them. */
export function handlersByFactory(program: Program, from: FileUnit, library: string): readonly (readonly FunctionValue[])[] {
  const isFromFactory = ({ registration }: JobHandler): boolean => {
    const creation = registration && libraryCalleeOf(program, registration)?.on?.creation;
    return creation?.frame !== undefined && nameArgument(program, { ...creation, frame: undefined }) === undefined;
  };
  const handlers = allHandlers(program, from).filter((handler) => handler.library === library && isFromFactory(handler));
  return [...groupBy(handlers, ({ queue }) => queue).values()].map((same) => same.map(({ fn }) => fn));
}

/** The queues that a call creates or configures: its own, those under `forRoot`, or one for each caller of a factory. */
function queueNames(program: Program, creation: CallRef, callee: OperationCallee): readonly string[] {
  const defaulted = queuesWithDefaultsOf(program, creation, callee);
  if (defaulted !== undefined) return defaulted;
  const name = nameArgument(program, creation);
  if (name !== undefined) return [name];
  if (creation.frame !== undefined || callee.operation.is !== 'client') return [];
  const factory = functionOf(creation);
  const paths = callee.library.retries?.[callee.operation.retry ?? '']?.attempts.paths ?? [];
  const attemptsIn = (made: CallRef): readonly OptionLookupResult[] =>
    paths.map((path) => lookUpOption(program, creationOptions(program, made), path));
  const isForwarded = attemptsIn(creation).some(({ open }) => open);
  return callersOf(program, factory).flatMap((caller) => {
    const made = { ...creation, frame: program.frame(factory, caller) };
    const attempts = attemptsIn(made).flatMap(({ written }) => written);
    const runsOnce = attempts.length > 0 && attempts.every(({ value }) => value.is === 'constant' && value.value === 1);
    // Attempts that a caller forwards are a retry site of their own.
    const isOwnSite = isForwarded && attempts.some(({ unit, span }) => unit === caller.unit && span && contains(caller.call.span, span));
    return runsOnce || isOwnSite ? [] : (nameArgument(program, made) ?? []);
  });
}

/** A framework module such as `@nestjs/bullmq` shares its queues with the library that it wraps. */
const queueLibrary = ({ id, wraps }: LibraryFacts): string => wraps ?? id;

/** The name in `queue.add('welcome', data)`. */
export function jobName(program: Program, { callee, ref, bulkName }: QueueCall): string | undefined {
  return callee.operation.is === 'remote-call' ? stringConstant(bulkName ?? argument(program, ref, 0)) : undefined;
}

/** Matches a call under `if (job.name === 'other')`, or under `case 'other':` in a switch on `job.name`. */
export function isForOtherJob(program: Program, { unit, call }: CallRef, job: string): boolean {
  const selectsOtherJob = (subject: ValueId, label: ValueId | undefined): boolean => {
    if (label === undefined || unit.identifier(subject) !== 'name') return false;
    const name = program.evaluate({ unit, id: label });
    return name.is === 'constant' && name.value !== job;
  };
  return enclosing(unit, call).some(({ region, block }) => {
    if (region.kind === 'switch') {
      const index = region.cases.findIndex(({ body }) => body === block);
      const isSharedWithPreviousCase = region.cases[index - 1]?.body.length === 0;
      return !isSharedWithPreviousCase && selectsOtherJob(region.subject, region.cases[index]?.test);
    }
    const equalities = region.kind === 'branch' && block === region.then ? equalitiesOf(unit.facts, region.test) : [];
    return equalities.length > 0 && equalities.every(({ subject, label }) => selectsOtherJob(subject, label));
  });
}

const allHandlers = defineQuery(
  (program: Program, from: FileUnit): readonly JobHandler[] => {
    return unitsInScope(program, from).flatMap((unit) => [
      ...operationsPerClient(program, unit, 'handler').flatMap(({ call, callee }) => handlersRegisteredBy(program, { unit, call }, callee)),
      ...indirectRegistrationsIn(program, unit).flatMap((indirect) =>
        handlersRegisteredBy(program, indirect.ref, calleeOf(program, indirect.ref)).map((handler) => ({ ...handler, indirect })),
      ),
    ]);
  },
  { key: programOrFile },
);

function handlersRegisteredBy(program: Program, ref: CallRef, callee: Callee): readonly JobHandler[] {
  if (callee.is !== 'operation' || callee.operation.is !== 'handler' || callee.operation.entry !== 'job') return [];
  const { runs: callbackPosition } = callee.operation;
  const library = queueLibrary(callee.library);
  const name = nameArgument(program, ref);
  // A handler for `*` takes every job.
  const job = name === '*' ? undefined : name;
  // `@Processor('mails') class Mails { @Process('welcome') greet(job) {} }`
  const methods = callbackPosition === 'decorated' ? decoratedMethods(ref) : [];
  if (methods.length > 0) return methods.flatMap((fn) => queueNamesOfClass(program, fn).map((queue) => ({ library, queue, job, fn })));
  // The name is the job's in `queue.process('welcome', fn)`, and the queue's in `new Worker('mails', fn)` and `@Processor('mails')`.
  const creation = callee.on?.creation?.call;
  const queue = creation ?? name;
  if (queue === undefined) return [];
  const toHandler = (fn: FunctionValue): JobHandler => ({
    library,
    queue,
    job: undefined,
    ...(creation && { job, registration: ref }),
    fn,
  });
  if (callbackPosition === 'decorated') return processMethodsOf(program, ref).map(toHandler);
  return typeof callbackPosition === 'number' ? functionsPassedAt(program, ref, callbackPosition).map(withReceiver).map(toHandler) : [];
}

function queueNamesOfClass(program: Program, method: FunctionValue): readonly string[] {
  const { unit } = method;
  const decorators = unit.facts.classes.find(({ id }) => id === factsOf(method)?.class)?.decorators ?? [];
  return decorators.flatMap((id) => unit.callOf(id) ?? []).flatMap((call) => nameArgument(program, { unit, call }) ?? []);
}

/** The name in `new Queue('mails')` or `registerQueue({ name: 'mails' })`. */
function nameArgument(program: Program, ref: CallRef): string | undefined {
  const first = argument(program, ref, 0);
  return stringConstant(first === undefined || first.is === 'constant' ? first : optionAt(program, first, 'name'));
}
