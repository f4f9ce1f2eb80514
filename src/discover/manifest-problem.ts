/** Tells a broken manifest from a template, which is not YAML until it is rendered. */
import { parseData } from './data-file.ts';
import { lineAt } from './line-at.ts';
import { parseLimitedYaml } from './limited-yaml.ts';
import { LimitError } from './limits.ts';

export interface ManifestProblem {
  readonly line: number;
  /** A clause that quotes nothing from the file, which may hold secrets. */
  readonly reason: string;
}

/** The comments and actions of Go templates, Jinja, ERB and Terraform, and the variables of envsubst. */
const OPENING = /\{\{-? ?\/\*|\{[{%#]|<%|[$%]\{/g;
const CLOSING: Readonly<Record<string, string>> = { '{{': '}}', '{%': '%}', '{#': '#}', '<%': '%>', '${': '}', '%{': '}' };
/** An action that can add, drop or join lines. */
const STRUCTURAL = /\b(?:if|else|end|range|with|for|define|block|include|template|tpl|toYaml|n?indent)\b|^\{\{-|-\}\}$|^\{[%#]|\/\*|:=|\n/;

/** The first reason why a YAML or JSON manifest cannot be read. 'template': only rendering it can tell. */
export function manifestProblem(name: string, text: string): ManifestProblem | 'template' | undefined {
  if (name.endsWith('.json')) {
    const data = parseData(name, text);
    return 'error' in data ? { line: data.line, reason: 'it is not valid JSON' } : undefined;
  }
  try {
    return yamlProblem(text.replace(/\r\n?/g, '\n'));
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return { line: 1, reason: error instanceof LimitError ? error.message : 'it is nested too deeply' };
  }
}

function yamlProblem(text: string): ManifestProblem | 'template' | undefined {
  if (errorsIn(text).length === 0) return undefined;
  const { masked, isStructural } = maskActions(text);
  const errors = errorsIn(masked);
  if (errors.length === 0) return undefined;
  const error = isStructural ? errors.find(({ code, offset }) => code === 'TAB_AS_INDENT' && survivesRendering(text, offset)) : errors[0];
  if (error === undefined) return 'template';
  return { line: lineAt(text, error.offset), reason: `it has a syntax error (${error.code.toLowerCase().replaceAll('_', ' ')})` };
}

function errorsIn(text: string): readonly { readonly code: string; readonly offset: number }[] {
  const { documents, targets } = parseLimitedYaml(text);
  return [
    ...documents.flatMap(({ errors }) => errors.map(({ code, pos }) => ({ code, offset: pos[0] }))),
    ...[...targets].flatMap(([alias, target]) =>
      target === undefined ? [{ code: 'UNDEFINED_ALIAS', offset: alias.range?.[0] ?? 0 }] : [],
    ),
  ];
}

/** Whether the indentation at an offset stands before a key or an item, and no `-}}` trims it. */
function survivesRendering(text: string, offset: number): boolean {
  return /^[ \t]*[\w"'-]/.test(text.slice(offset)) && !/[-~][}%]?[}>]$/.test(text.slice(0, offset).trimEnd().slice(-3));
}

/** Replaces each action with a word, or with spaces if it is structural. Offsets stay the same. */
function maskActions(text: string): { readonly masked: string; readonly isStructural: boolean } {
  let masked = '';
  let isStructural = false;
  for (const { 0: opening, index } of text.matchAll(OPENING)) {
    if (index < masked.length) continue;
    const closing = CLOSING[opening.slice(0, 2)] ?? '';
    const close = text.indexOf(closing, opening.endsWith('/*') ? Math.max(index, text.indexOf('*/', index)) : index);
    if (close === -1) break;
    const action = text.slice(index, close + closing.length);
    const before = text.slice(masked.length, index);
    const changesLines = STRUCTURAL.test(action) || before.slice(before.lastIndexOf('\n') + 1).trim() === '';
    isStructural ||= changesLines;
    masked += before + action.replace(/[^\n]/g, changesLines ? ' ' : 'x');
  }
  return { masked: masked + text.slice(masked.length), isStructural };
}
