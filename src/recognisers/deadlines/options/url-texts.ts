/** Finds the texts that a client's connection URL may have, in the code and in the repository's environment files. */
import { VARIABLE_GETTER, VARIABLE_HOLDER, VARIABLE_NAME } from '../../../link/heuristics/index.ts';
import { argumentId, type ValueId } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { creationOptions, optionAt, possibleValuesOf, textOf } from '../../../link/values/index.ts';
import type { Abstract, CallRef, Program, Ref } from '../../../link/values/index.ts';
import { prismaSchemasOf } from '../../../models/schemas/index.ts';
import { environmentValues, HOLE } from '../../../models/settings/index.ts';

export interface UrlText {
  /** The URL, which may contain credentials. `HOLE` marks each unresolved part. */
  readonly text: string;
  /** Where it is written, for messages: `DATABASE_URL in .env.example`. */
  readonly origin: string;
  /** Set if that is an environment file, which may be only an example. */
  readonly file?: string | undefined;
}

const IN_CODE = 'the connection URL';

const UNRESOLVED: readonly UrlText[] = [{ text: HOLE, origin: IN_CODE }];

/** The possible texts of the URL, at least one. A constant fallback (`url ?? 'postgres://localhost'`) is skipped as a development value. */
export function urlTexts(program: Program, creation: CallRef, value: Abstract): readonly UrlText[] {
  const alternatives = possibleValuesOf(value).filter(({ is }) => is !== 'undefined');
  const hasDefault = value.is === 'choice' && value.fallback && alternatives.length > 1 && alternatives.at(-1)?.is === 'constant';
  const texts = (hasDefault ? alternatives.slice(0, -1) : alternatives).flatMap((url) => {
    if (url.is === 'constant') return [{ text: String(url.value), origin: IN_CODE }];
    return url.is === 'template' ? templateTexts(program, creation, url.ref) : variableTexts(program, creation, variableOf(url));
  });
  return texts.length > 0 ? texts : UNRESOLVED;
}

/** The name of the variable that is read by `process.env.DATABASE_URL` or `config.getOrThrow('DATABASE_URL')`. */
function variableOf(value: Abstract): string | undefined {
  if (value.is === 'environment') return value.name;
  if (value.is !== 'unknown' || value.made === undefined) return undefined;
  // `made` is the unresolved call that the value comes from.
  const { unit, call } = value.made;
  const name = textOf(unit.argument(call, 0)) ?? '';
  return VARIABLE_GETTER.test(unit.callName(call)) && VARIABLE_NAME.test(name) ? name : undefined;
}

/** The URLs that the environment files assign to the variable. Skips empty values and placeholders such as `<your database URL>`. */
function variableTexts(program: Program, { unit }: CallRef, name: string | undefined): readonly UrlText[] {
  if (name === undefined) return UNRESOLVED;
  const urls = environmentValues(program, unit.path, name).filter(({ text }) => text === undefined || /:\/\/|^file:|\?/.test(text));
  return urls.length > 0 ? urls.map(({ file, text = HOLE }) => ({ text, origin: `${name} in ${file}`, file })) : UNRESOLVED;
}

/** `${process.env.DATABASE_URL}?sslmode=require`, `postgres://${host}/shop`. */
function templateTexts(program: Program, creation: CallRef, ref: Ref): readonly UrlText[] {
  const template = ref.unit.value(ref.id);
  if (template?.kind !== 'template') return UNRESOLVED;
  const parts = template.parts.map((id) => program.evaluate({ ...ref, id }));
  const filled = parts.map((part) => (part.is === 'constant' ? String(part.value) : HOLE));
  const text = template.quasis.map((quasi, index) => quasi + (filled[index] ?? '')).join('');
  if (!text.startsWith(HOLE) || parts[0] === undefined) return [{ text, origin: IN_CODE }];
  return variableTexts(program, creation, variableOf(parts[0])).map((base) => ({
    file: base.file,
    text: base.text + text.slice(1),
    origin: base.text === HOLE ? IN_CODE : `the URL built from ${base.origin}`,
  }));
}

/** `new Pool({ connectionString: env.DATABASE_URL })`, where a validation library makes `env` from the environment. */
export function validatedVariable({ unit, call }: CallRef, option: string | undefined): Abstract | undefined {
  const variableAt = (id: ValueId | undefined): Abstract | undefined => {
    const value = unit.value(id);
    if (value?.kind !== 'member' || typeof value.property !== 'string' || !VARIABLE_NAME.test(value.property)) return undefined;
    return VARIABLE_HOLDER.test(unit.identifier(value.object) ?? '') ? { is: 'environment', name: value.property } : undefined;
  };
  const first = argumentId(call, 0);
  const options = unit.value(first);
  if (options?.kind !== 'object') return variableAt(first);
  return variableAt(options.members.filter((member) => member.kind === 'property').findLast(({ key }) => key === option)?.value);
}

/** The URL of a Prisma client: an option, else `url = env("DATABASE_URL")` in the nearest schema. */
export function datasourceTexts(program: Program, creation: CallRef): readonly UrlText[] {
  const options = creationOptions(program, creation);
  const isGiven = (path: string): boolean => optionAt(program, options, path).is !== 'undefined';
  if (isGiven('adapter')) return UNRESOLVED;
  if (isGiven('datasourceUrl')) return urlTexts(program, creation, optionAt(program, options, 'datasourceUrl'));
  if (isGiven('datasources')) return urlTexts(program, creation, optionAt(program, options, 'datasources.db.url'));
  const texts = datasourcesOf(program, creation.unit.path).flatMap(({ file, name, literal }) => {
    if (literal !== undefined) return [{ text: literal, origin: `the URL in ${file}` }];
    return name === undefined ? [] : variableTexts(program, creation, name);
  });
  return texts.length > 0 ? texts : UNRESOLVED;
}

/** `url = env("NAME")` or `url = "literal"` in each Prisma schema of a source file. Every call on the client asks for them. */
const datasourcesOf = defineQuery((program: Program, path: string) =>
  prismaSchemasOf(program, path).map((file) => {
    const [, name, literal] = /^[ \t]*url[ \t]*=[ \t]*(?:env\("(\w+)"\)|"([^"\n]*)")/m.exec(program.manifests?.readText(file) ?? '') ?? [];
    return { file, name, literal };
  }),
);
