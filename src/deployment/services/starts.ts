/** Whether two descriptions of a start are of different processes, where a command did not lead to a file. */
import type { Workload } from '../deployment.ts';

export interface Start {
  readonly name: string;
  /** The deployment that it is a part of. Starts with the same one run side by side. */
  readonly setup: string;
  /** Equal for starts that run the same command in the same image. */
  readonly command: string;
}

export function startOf({ name, variant, at }: Workload, command: readonly (string | undefined)[]): Start {
  return { name, setup: variant?.name ?? at.path, command: command.join(' ') };
}

export function saysBackground(name: string): boolean {
  return /worker|consumer|scheduler|cron|queue/i.test(name);
}

export function areSame(a: Start, b: Start): boolean {
  return a.name === b.name || a.command === b.command;
}

export function areApart(a: Start, b: Start): boolean {
  return a.setup === b.setup || saysBackground(a.name) !== saysBackground(b.name);
}
