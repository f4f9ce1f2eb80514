/** Reads and compares the input of a field. */
import type { Field, InputName, Kind, Values } from '../../form/model.ts';

export const SEVERITIES = ['critical', 'high', 'medium', 'low'];
export const DEFAULT_SEVERITY = 'medium';

/** The boxes that close a recorded risk, each with the record's word for it and its inputs. */
export const RISK_OUTCOMES: Readonly<Record<string, { readonly outcome: string; readonly names: readonly InputName[] }>> = {
  fixed: { outcome: 'fixed', names: ['why'] },
  accepted: { outcome: 'accepted', names: ['why', 'expires'] },
  dismissed: { outcome: 'rejected', names: ['why'] },
};

export const isDate = (name: string): boolean => name === 'due' || name === 'expires';
export const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
export const randomDigits = (bytes: number): string =>
  [...crypto.getRandomValues(new Uint8Array(bytes))].map((byte) => byte.toString(16).padStart(2, '0')).join('');
export const plain = (text: string): string => text.replaceAll('`', '');
export const labelOf = ({ where, text }: Field): string => plain(where ? `${where} ${text}` : text);

/** Only a reason keeps its line breaks. */
export function textOf(values: Values, name: keyof Values): string {
  const lines = (values[name] ?? '').split('\n').map((line) => line.replace(/\s+/g, ' ').trim());
  return name === 'why' ? lines.join('\n').trim() : lines.filter(Boolean).join(' ');
}

/** The chosen severity, or else that of the field's place. */
export const severityOf = (values: Values, field: Field | undefined): string =>
  textOf(values, 'severity') || (field?.severity ?? DEFAULT_SEVERITY);

/** Its inputs correct what is recorded, and a box ends that. */
export const isCorrection = (kind: Kind): boolean => kind === 'risk' || kind === 'dismissal' || kind === 'closure';

/** The inputs that go with the choice. */
export function namesOf(kind: Kind, { choice }: Values): readonly InputName[] {
  if (kind === 'assignment') return ['owner', 'due'];
  if (kind === 'risk') return choice ? (RISK_OUTCOMES[choice]?.names ?? []) : ['title', 'severity'];
  if (kind === 'dismissal') return choice ? [] : ['why'];
  if (!choice) return [];
  if (kind === 'closure') return ['owner', 'due'];
  if (kind === 'added') return ['title', 'severity', 'location', 'owner', 'due'];
  return choice === 'risk' ? ['title', 'severity', 'owner', 'due'] : ['why'];
}

function wordsOf(kind: Kind, values: Values): readonly string[] {
  return (['choice', ...namesOf(kind, values)] as const).map((name) => textOf(values, name));
}

export const isSame = (kind: Kind, a: Values, b: Values): boolean => wordsOf(kind, a).join('\n') === wordsOf(kind, b).join('\n');
export const isBlank = (kind: Kind, values: Values): boolean => !isCorrection(kind) && wordsOf(kind, values).join('') === '';
export const givenNames = (kind: Kind, values: Values): readonly InputName[] =>
  namesOf(kind, values).filter((name) => textOf(values, name));

/** The words that say what a bare name or date is. */
const LEADS: Readonly<Partial<Record<keyof Values, string>>> = { owner: 'owner ', due: 'due ', expires: 'until ' };

/** `Accepted · It is rare · until 2027-03-31` */
export function inWords(values: Values, names: readonly (keyof Values)[]): string {
  const words = names.flatMap((name) => (textOf(values, name) ? (LEADS[name] ?? '') + textOf(values, name) : []));
  return capitalised(plain(words.join(' · ')));
}

export function describe(kind: Kind, values: Values): string {
  return inWords(values, ['choice', ...namesOf(kind, values)]) || capitalised(values.outcome ?? 'withdrawn');
}

export const answerCount = (count: number): string => (count === 1 ? '1 answer' : `${count} answers`);
