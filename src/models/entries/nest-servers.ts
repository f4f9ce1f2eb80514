/** The servers of NestJS microservices, and the transports that their options choose. */
import { nestTransports as nest } from '../../catalog/index.ts';
import { callsNamed, type FileUnit, type Span } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { argument, filesMentioning, optionAt, possibleValuesOf, unitsOf, type Abstract, type Program } from '../../link/values/index.ts';
import { memberRef } from '../side-effects/index.ts';

/** Options that choose a transport. */
export interface Setup {
  readonly options: Abstract;
  readonly span: Span;
  readonly side: 'client' | 'server' | 'unknown';
  /** A member of `Transport`, where a class name gives it. */
  readonly transport?: string | undefined;
}

/** `NestFactory.createMicroservice(AppModule, options)` and `app.connectMicroservice(options)`. */
export function serversIn(program: Program, unit: FileUnit): readonly Setup[] {
  return callsNamed(unit, nest.servers).flatMap((call): readonly Setup[] => {
    const options = argument(program, { unit, call }, unit.callName(call) === 'createMicroservice' ? 1 : 0);
    return possibleValuesOf(options ?? { is: 'undefined' }).map((one) => ({ options: one, span: call.span, side: 'server' }));
  });
}

/** `RMQ` for `{ transport: Transport.RMQ }`; undefined when it is custom or not known. */
export function transportOf(program: Program, options: Abstract): string | undefined {
  const all = [optionAt(program, options, 'useFactory()'), options].filter(({ is }) => is !== 'undefined');
  const written = all.flatMap(possibleValuesOf).flatMap((one) => memberRef(program, one, (key) => key === 'transport') ?? []);
  const [only, ...others] = new Set(written.map(({ unit, id }) => unit.identifier(id)));
  if (written.length > 0) return others.length === 0 ? only : undefined;
  return all.every((one) => nest.selectors.every((key) => optionAt(program, one, key).is === 'undefined')) ? 'TCP' : undefined;
}

/** Whether the package starts servers, and none has a transport that may deliver a message again. */
export const servesAtMostOnce = defineQuery((program: Program, home: string): boolean => {
  const files = nest.servers.flatMap((name) => filesMentioning(program, name)).filter((path) => program.binder.packageOf(path) === home);
  const servers = unitsOf(program, [...new Set(files)]).flatMap((unit) => serversIn(program, unit));
  return servers.length > 0 && servers.every(({ options }) => nest.atMostOnce.includes(transportOf(program, options) ?? ''));
});
