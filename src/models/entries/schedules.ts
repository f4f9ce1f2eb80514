/** In-process schedules: `cron.schedule('0 7 * * *', report)`, `@Cron(…)`, `setInterval(report, DAY)`. */
import { intervalTimer, type HandlerOperation, type SchedulerFacts } from '../../catalog/index.ts';
import { operationsIn } from '../../link/callgraph/index.ts';
import { callsNamed, type CallEvent, type FileUnit } from '../../link/ir/index.ts';
import { defineQuery, sitesAt } from '../../link/query/index.ts';
import type { Program } from '../../link/values/index.ts';
import type { DeliveredEntry } from './delivery.ts';
import { decoratedFunctions, handlerArguments } from './handlers.ts';

export interface Schedule extends DeliveredEntry {
  readonly delivery: SchedulerFacts;
  readonly call: CallEvent;
  /** A timer has no `Entry`, and may belong to one request or connection. */
  readonly form: 'call' | 'decorator' | 'timer';
}

const TIMER: HandlerOperation = { is: 'handler', entry: 'cron', runs: 0 };
/** `new CronJob({ cronTime, onTick })`. */
const ON_TICK: HandlerOperation = { ...TIMER, runs: { option: 'onTick' } };

export const schedulesIn = defineQuery((program: Program, unit: FileUnit): readonly Schedule[] => {
  const registered = operationsIn(program, unit, 'handler').flatMap(({ call, callee: { library, operation } }): readonly Schedule[] => {
    const delivery = library.scheduler;
    if (delivery === undefined) return [];
    const base = { span: call.span, call, delivery };
    if (operation.runs === 'decorated') return [{ ...base, form: 'decorator', handlers: decoratedFunctions({ unit, call }) }];
    const handlers = handlerArguments(program, { unit, call }, call.arguments.length === 1 ? ON_TICK : operation);
    return [{ ...base, form: 'call', handlers }];
  });
  const timers = sitesAt(
    unit,
    callsNamed(unit, ['setInterval']).filter((call) => isRuntimeTimer(unit, call)),
    (call): Schedule => ({
      span: call.span,
      call,
      delivery: intervalTimer,
      form: 'timer',
      handlers: handlerArguments(program, { unit, call }, TIMER),
    }),
  );
  return [...registered, ...timers];
});

function isRuntimeTimer(unit: FileUnit, call: CallEvent): boolean {
  const value = unit.value(unit.receiverId(call) ?? call.callee);
  if (value?.kind === 'global') return value.name !== 'window';
  return (value?.kind === 'import' || value?.kind === 'module') && ['timers', 'node:timers'].includes(value.specifier);
}
