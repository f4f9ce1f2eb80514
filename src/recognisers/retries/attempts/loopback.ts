/** Recognises retries of requests to this machine. They load no shared service, but can still repeat a write or never end. */
import type { RetryConstruct } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/index.ts';
import type { Reach } from '../../../models/calls/index.ts';
import { isRemote, targetsLoopback } from '../../deadlines/index.ts';

/** Sets `loopback` if all of the retried code is resolved, and each of its requests has a literal loopback address. */
export function loopbackFacts(program: Program, retried: readonly Reach[]): Pick<RetryConstruct, 'loopback'> {
  const staysOnMachine = ({ calls, complete }: Reach): boolean =>
    complete && calls.every(({ ref, callee }) => isRemote(callee) && targetsLoopback(program, ref, callee));
  return retried.some(({ calls }) => calls.length > 0) && retried.every(staysOnMachine) ? { loopback: true } : {};
}
