/** Nobody polls by sending, storing or creating: who does that again has not got it done. */
import type { CallEvent } from '../../../extract/file-facts.ts';
import { callees } from '../../calls/callee.ts';
import { effectOf } from '../../calls/effect.ts';
import { calledName } from '../../calls/words.ts';
import type { Program } from '../../program/program.ts';
import type { FileUnit } from '../../program/unit.ts';
import { isTransport, namesDeed } from '../effects/deed-words.ts';
import { isDeed } from '../effects/deed.ts';
import { nameAround } from '../effects/question.ts';

const storing = /^[_#]*(update|upload|save|store|write|persist)(?![a-z])/;

/** Not of a database, where a write that finds no row has met another writer, and nothing has failed. */
export function changesSomething(program: Program, unit: FileUnit, call: CallEvent): boolean {
  const ref = { unit, call };
  const known = callees(program, ref).find((callee) => callee.is === 'operation');
  const name = calledName(unit, call) ?? '';
  if (known === undefined) return storing.test(name) || (namesDeed(name) && !isTransport(name));
  if (known.library.category === 'database' || known.library.category === 'cache') return false;
  const effect = effectOf(program, ref, known);
  return effect === 'idempotent' || (effect === 'write' && isDeed(program, ref, known, [nameAround(unit, call.function)]));
}
