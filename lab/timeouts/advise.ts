/** Asks the built CLI about forms, and applies its edits or its printed code. */
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { sharedTimeouts } from '../../src/catalog/index.ts';
import type { Form, Printed } from './form.ts';
import { filesOf, MODULE, moduleOf } from './project.ts';

interface Edit {
  readonly replacements: readonly { readonly start: number; readonly end: number; readonly text: string }[];
}

/** The fields of the JSON report that the lab reads. */
interface Finding {
  readonly rule: string;
  readonly messageId: string;
  readonly fingerprint: string;
  readonly location: { readonly path: string };
  readonly fix: string;
  readonly notes?: readonly string[];
  readonly suggestion?: Edit;
  readonly unsafeSuggestion?: Edit & { readonly reason: string };
}

export interface Advice extends Pick<Printed, 'text' | 'ms'> {
  readonly how: 'fix' | 'fix --unsafe' | 'printed' | 'given';
  readonly source: string;
  /** The texts that the edits add, if nothing else was changed. */
  readonly written?: readonly string[];
}

const CLI = path.resolve(import.meta.dirname, '../../dist/cli.js');
const CLI_LIMIT_MS = 600_000;
/** For advice that leaves the duration to its reader, and in place of the 30 s of a request, so that a trial is short. */
const USUAL_MS = 5000;

const race = (ms: number): string => `function race(call) {
  let timer;
  const late = new Promise((_, reject) => { timer = setTimeout(() => reject(new Error('timed out')), ${ms}); });
  return Promise.race([call, late]).finally(() => clearTimeout(timer));
}\n`;

/** The advice for each form, or why there is none. The forms become the packages of one repository. */
export async function advise(forms: readonly Form[]): Promise<readonly (Advice | string)[]> {
  const findings = forms.every(givenSource) ? [] : await shortened(forms);
  return forms.map((form, index) => {
    const source = givenSource(form);
    if (source !== undefined) return { how: 'given', source, text: '', ms: USUAL_MS };
    const own = findings.filter(
      ({ rule, location }) => rule === (form.rule ?? 'require-timeout') && location.path === `service-${index}/${MODULE}`,
    );
    return apply(form, own);
  });
}

function givenSource({ wrong, explained, source }: Form): string | undefined {
  const module = sharedTimeouts.find(({ name }) => name === explained);
  return module === undefined ? wrong?.source : source.replace(/^.*/, module.code.replaceAll(/\d{5}/g, String(USUAL_MS)));
}

/**
 * The setting would also give a duration to advice that has none, so it is used only in place of 30 s, and where a form
 * without a slot turns its timeout off: `timeout: 0` gets an edit only from the setting.
 */
async function shortened(forms: readonly Form[]): Promise<readonly Finding[]> {
  const [usual, short] = await Promise.all([check(forms, {}), check(forms, { suggestedTimeout: USUAL_MS })]);
  const withSlot = forms.flatMap(({ source }, index) => (source.includes('/*OPT*/') ? `service-${index}/${MODULE}` : []));
  const takesSetting = ({ fix, messageId, location }: Finding): boolean =>
    fix.includes('30000') || (messageId === 'disabled' && !withSlot.includes(location.path));
  return usual.map((one) => (takesSetting(one) ? (short.find(({ fingerprint }) => fingerprint === one.fingerprint) ?? one) : one));
}

async function check(forms: readonly Form[], settings: object): Promise<readonly Finding[]> {
  const root = mkdtempSync(path.join(tmpdir(), 'lab-timeouts-'));
  try {
    writeFileSync(path.join(root, 'package.json'), JSON.stringify({ private: true, workspaces: ['*'] }));
    writeFileSync(path.join(root, 'fallacies.config.json'), JSON.stringify(settings));
    for (const [index, form] of forms.entries()) {
      const name = `service-${index}`;
      mkdirSync(path.join(root, name));
      for (const [file, text] of Object.entries(filesOf(form, name))) writeFileSync(path.join(root, name, file), text);
    }
    const command = [CLI, 'check', '--format', 'json', '--fail-on', 'never'];
    const { stdout } = await promisify(execFile)(process.execPath, command, { cwd: root, maxBuffer: Infinity, timeout: CLI_LIMIT_MS });
    return (JSON.parse(stdout) as { readonly findings: readonly Finding[] }).findings;
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}

function apply(form: Form, findings: readonly Finding[]): Advice | string {
  const [first] = findings;
  if (first === undefined) return 'the CLI reports nothing';
  const text = [
    ...new Set(findings.flatMap(({ fix, notes = [], unsafeSuggestion }) => [fix, ...notes, unsafeSuggestion?.reason ?? []].flat())),
  ].join(' ');
  const ms = Number(/\b\d{3,}\b/.exec(first.fix)?.[0] ?? USUAL_MS);
  const code = (/`([^`]+)`/.exec(first.fix)?.[1] ?? '').replaceAll(/\bms\b/g, String(ms));
  const follow = (source: string): string => form.follow?.(source, { text, code, ms }) ?? source;

  const edits = findings.flatMap(({ suggestion, unsafeSuggestion }) => suggestion ?? unsafeSuggestion ?? []);
  if (edits.length < findings.length) {
    const source = paste(follow(form.source), { text, code, ms });
    return source === form.source ? `the form has no slot for: ${text}` : { how: 'printed', source, text, ms };
  }
  const replacements = edits.flatMap((edit) => edit.replacements).sort((a, b) => a.start - b.start);
  const edited = replacements
    .reduceRight((result, { start, end, text: added }) => result.slice(0, start) + added + result.slice(end), moduleOf(form))
    .replace(/^.*\n/, '');
  const isPlain = findings.every(({ suggestion }) => suggestion !== undefined);
  const source = isPlain ? edited : follow(edited);
  const written = [...new Set(replacements.map((replacement) => replacement.text))].sort();
  return { how: isPlain ? 'fix' : 'fix --unsafe', source, text, ms, ...(source === edited && { written }) };
}

/** The shape of the code chooses its slot. */
function paste(source: string, { text, code, ms }: Printed): string {
  const raced = /\brace\b/i.test(text) && source.includes('/*RACE*/') ? source.replaceAll('/*RACE*/', 'race') + race(ms) : source;
  if (code.startsWith('{')) return raced.replaceAll('/*ARG*/', `, ${code}`);
  return raced.replaceAll(/^\w+: /.test(code) ? '/*OPT*/' : '/*CODE*/', code);
}
