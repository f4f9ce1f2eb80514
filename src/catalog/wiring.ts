/** Packages that join the parts of one process: they ask no other, and calls lead through them. */

/** A method that runs handlers of the same process, and is done when they are. */
export interface Dispatcher {
  readonly package: string;
  /** Its first argument chooses the handlers: a name, or an instance of a class. */
  readonly method: string;
  /** Mark a handler, with that name or class as their first argument. */
  readonly decorators: readonly string[];
  /** The method that is run, where they stand on a class. */
  readonly runs?: string;
}

export const dispatchers: readonly Dispatcher[] = [
  // `emit` waits for nobody.
  { package: '@nestjs/event-emitter', method: 'emitAsync', decorators: ['OnEvent'] },
  { package: '@nestjs/cqrs', method: 'execute', decorators: ['CommandHandler', 'QueryHandler'], runs: 'execute' },
];

/** `register({ orders: asClass(Orders) })`: who is registered so is given all others by their names. */
export const resolvers = {
  package: 'awilix',
  gives: new Map<string, 'instance' | 'result' | 'itself'>([['asClass', 'instance'], ['asFunction', 'result'], ['asValue', 'itself']]),
} as const;
