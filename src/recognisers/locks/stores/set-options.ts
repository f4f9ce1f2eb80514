/** What do the options of a Redis-style `set(key, value, ...options)` say: only if absent (NX), and with which TTL? */
import { NX_FLAG } from '../../../link/heuristics/index.ts';
import { argumentIds } from '../../../link/ir/index.ts';
import { argument, argumentsFrom, fieldsOf, type Abstract, type CallRef, type Program } from '../../../link/values/index.ts';
import { argumentsAt } from '../../../models/side-effects/index.ts';
import { UNRESOLVED_TTL, type Ttl } from '../model/site-fields.ts';
import { elementsOrSelf } from '../model/syntax.ts';
import { ttlFromValue } from './ttl-values.ts';

const FIRST_OPTION = 2;
const NX_KEYS = ['NX', 'nx', 'condition', 'mode', 'onlyIfNew', 'ifNotExists', 'onlyIfNotExists', 'ifAbsent', 'setIfNotExists'];
const TTL_FLAGS = [
  ['PX', 'ms'],
  ['px', 'ms'],
  ['EX', 's'],
  ['ex', 's'],
] as const;
const EXPIRY_KEYS = [
  'PX',
  'EX',
  'PXAT',
  'EXAT',
  'KEEPTTL',
  'px',
  'ex',
  'pxat',
  'exat',
  'keepTtl',
  'expiration',
  'ttl',
  'ttlMs',
  'ttlSeconds',
  'expiresIn',
];

export function isOptionsObject({ is }: Abstract): boolean {
  return is === 'object' || is === 'merged';
}

/** `'NX'`, `{ NX: true }`, `{ condition: 'NX' }`. */
function isNxOption(program: Program, option: Abstract): boolean {
  if (option.is === 'constant') return NX_FLAG.test(String(option.value));
  return (
    isOptionsObject(option) &&
    NX_KEYS.map((key) => program.property(option, key)).some(
      (setting) => setting.is === 'constant' && (setting.value === true || NX_FLAG.test(String(setting.value))),
    )
  );
}

/** `set(key, owner, 'PX', 30000, 'NX')`, `set(key, owner, options)`. */
export function hasNxOption(program: Program, ref: CallRef): boolean {
  return argumentsFrom(program, ref, FIRST_OPTION).some((option) => isNxOption(program, option));
}

/** Finds NX as a literal at any position of any call: `send('put', key, { onlyIfNew: true })`, `send(['SET', key, id, 'NX'])`. */
export function hasNxLiteral(program: Program, { unit, call, frame }: CallRef): boolean {
  return argumentIds(call)
    .filter((id) => ['array', 'object', 'constant'].includes(unit.value(id)?.kind ?? ''))
    .flatMap((id) => elementsOrSelf(unit, id))
    .some((id) => isNxOption(program, program.evaluate({ unit, id, frame })));
}

/** Reads the TTL from `'PX', 30000` or `{ EX: 30 }`. */
export function ttlFromSetOptions(program: Program, ref: CallRef): Ttl {
  const options = argumentsFrom(program, ref, FIRST_OPTION);
  for (const [index, option] of options.entries()) {
    for (const [flag, unit] of TTL_FLAGS) {
      const afterFlag = option.is === 'constant' && option.value === flag ? argument(program, ref, FIRST_OPTION + index + 1) : undefined;
      const value = isOptionsObject(option) ? program.property(option, flag) : afterFlag;
      if (value !== undefined && value.is !== 'undefined') return ttlFromValue(value, unit);
    }
  }
  if (ref.call.arguments.some(({ spread }) => spread)) return UNRESOLVED_TTL;
  return options.every((option) => lacksExpiry(program, option)) ? { kind: 'none' } : { kind: 'finite' };
}

/** Whether the option is fully resolved and sets no expiry. */
function lacksExpiry(program: Program, option: Abstract): boolean {
  return (
    option.is === 'constant' || (isOptionsObject(option) && EXPIRY_KEYS.every((key) => program.property(option, key).is === 'undefined'))
  );
}

/** In `set(key, owner, { NX: true, ...options })`, only the unresolved spread could hold a TTL. */
export function leavesTtlToSpread(program: Program, ref: CallRef): boolean {
  const [only, ...others] = argumentsAt(ref).slice(FIRST_OPTION);
  if (only === undefined || others.length > 0) return false;
  const options = program.evaluate(only);
  if (options.is !== 'object' || !isNxOption(program, options) || lacksExpiry(program, options)) return false;
  return !fieldsOf(program, only).some(({ key }) => EXPIRY_KEYS.includes(key));
}
