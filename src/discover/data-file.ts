import { createRequire } from 'node:module';
import type * as Yaml from 'yaml';
import { parseJsonc } from './jsonc.ts';
import { parseLimitedYaml } from './limited-yaml.ts';
import { checkNesting, LimitError } from './limits.ts';
import { lineAt } from './line-at.ts';

export type DataFile =
  | { readonly value: unknown }
  /** `line` is 1-based. */
  | { readonly error: string; readonly line: number };

/** `parseLimitedYaml` has bounded the aliases. */
const ANY_ALIASES = { maxAliasCount: -1 };

const load = createRequire(import.meta.url);

/** Parses a data file by the ending of its name. Never throws. */
export function parseData(name: string, text: string): DataFile {
  try {
    if (/\.ya?ml$/.test(name)) return parseYaml(text);
    const data = parseStrictJson(text) ?? parseJsonc(text);
    if ('value' in data) checkDepth(data.value, 1);
    return data;
  } catch (error) {
    if (error instanceof LimitError) return { error: error.message, line: 1 };
    return { error: error instanceof RangeError ? 'it is nested too deeply' : String(error), line: 1 };
  }
}

function checkDepth(value: unknown, depth: number): void {
  if (typeof value !== 'object' || value === null) return;
  checkNesting(depth);
  for (const member of Object.values(value)) checkDepth(member, depth + 1);
}

function parseStrictJson(text: string): { readonly value: unknown } | undefined {
  try {
    return { value: JSON.parse(text) as unknown };
  } catch {
    return undefined;
  }
}

/** Every document of a YAML file, those of a Helm template too: its actions are left out first. Never throws; what cannot be read is left out. */
export function parseDocuments(text: string): readonly unknown[] {
  try {
    const rendered = withoutActions(text.replace(/\r\n?/g, '\n'));
    // Every check reads a package.json here, which is no reason to load the YAML parser.
    const json = parseStrictJson(rendered);
    if (json !== undefined) {
      checkDepth(json.value, 1);
      return [json.value];
    }
    const { documents } = parseLimitedYaml(rendered);
    return documents.filter(({ errors }) => errors.length === 0).map((document) => document.toJS(ANY_ALIASES) as unknown);
  } catch {
    return [];
  }
}

/** `{{- if … }}` alone on its line goes with it; in the middle of one it is some text. */
function withoutActions(text: string): string {
  if (!text.includes('{{')) return text;
  const lines = text.split('\n').filter((line) => !/^\s*\{\{[^}]*\}\}\s*$/.test(line));
  return lines.map((line) => line.replace(/\{\{[^}]*\}\}/g, 'x')).join('\n');
}

function parseYaml(text: string): DataFile {
  // These files are small. The second parse adds the errors for repeated keys and further documents.
  parseLimitedYaml(text);
  const { parseDocument } = load('yaml') as typeof Yaml;
  const document = parseDocument(text, { prettyErrors: false, logLevel: 'error' });
  const [problem] = document.errors;
  if (problem !== undefined) return { error: problem.message, line: lineAt(text, problem.pos[0]) };
  return { value: document.toJS(ANY_ALIASES) as unknown };
}
