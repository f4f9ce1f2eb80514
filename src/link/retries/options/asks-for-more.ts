import type { RetryFacts } from '../../../catalog/schema.ts';
import type { Program } from '../../program/program.ts';
import type { Abstract } from '../../values/abstract.ts';
import { writtenAt } from './written.ts';

/** `attempts: 1` asks for none but the first. */
export function asksForMore(program: Program, { facts, options }: { readonly facts: RetryFacts; readonly options: Abstract }): boolean {
  return facts.attempts.paths.some((path) => writtenAt(program, options, path).written.some(({ value }) => value.is !== 'constant' || Number(value.value) > 1));
}
