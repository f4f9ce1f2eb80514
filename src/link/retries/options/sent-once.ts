/** `ky.post(url, { retry: 3 })`: the library sends some methods again, and this is none of them. */
import { effectOf } from '../../calls/effect.ts';
import { creationOptions } from '../../library/option-path.ts';
import type { Program } from '../../program/program.ts';
import { decidesAlone, methodsRepeated } from '../effects/repeated.ts';
import type { OptionSite } from './site.ts';
import { writtenAt } from './written.ts';

export function isWriteSentOnce(program: Program, site: OptionSite): boolean {
  const { ref, callee, facts, options } = site;
  const path = facts.methods?.path;
  if (path === undefined || callee.operation.is !== 'remote-call' || callee.library.category !== 'http' || effectOf(program, ref, callee) !== 'write') return false;
  const creation = callee.on?.creation;
  const told = [options, ...(creation === undefined ? [] : [creationOptions(program, creation)])];
  return told.every((one) => {
    const isListed = methodsRepeated(program, facts, one)?.some((name) => name === 'POST' || name === 'PATCH' || name === '') === true;
    const { open, written } = writtenAt(program, one, path);
    return !isListed && !open && written.every(({ value }) => value.is === 'array') && !decidesAlone(program, { ...site, options: one });
  });
}
