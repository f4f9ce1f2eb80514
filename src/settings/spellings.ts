import { ruleIdOf } from './eslint-habits.ts';
import type { Schema } from './json-schema.ts';

/** Not `8.000`, `8,000` or `010`, which people read in different ways. */
const NUMBER = /^(?:[1-9]\d*(?:\.\d\d?)?|0(?:\.\d+)?)$/;

/** Rewrites texts that can mean only one thing, such as `" Strict "` and `"8000"`, as the schema has them. The rest is left to validation. */
export function respelled(schema: Schema | boolean | undefined, value: unknown): unknown {
  if (typeof schema !== 'object') return value;
  const forms = schema.oneOf ?? [schema];
  if (typeof value === 'string') return respelledText(forms, value);
  if (Array.isArray(value)) {
    const { prefixItems = [], items } = forms.find(({ type }) => type === 'array') ?? {};
    return value.map((item, index) => respelled(prefixItems[index] ?? items, item));
  }
  const form = forms.find(({ type }) => type === 'object');
  if (form === undefined || typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, member]) => [key, respelled(form.properties?.[ruleIdOf(key)] ?? form.additionalProperties, member)]),
  );
}

function respelledText(forms: readonly Schema[], typed: string): unknown {
  if (forms.some((form) => form.enum?.includes(typed) ?? form.type === 'string')) return typed;
  const text = typed.trim().toLowerCase();
  if (NUMBER.test(text) && forms.some(({ type }) => type === 'number' || type === 'integer')) return Number(text);
  const choices = forms.flatMap((form) => form.enum ?? (form.type === 'boolean' ? [true, false] : []));
  return choices.find((choice) => String(choice).toLowerCase() === text) ?? typed;
}
