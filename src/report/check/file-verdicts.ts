import type { FileContext, Finding, Hotspot, Judgement } from '../../../rules/shared/core/finding.ts';
import { createPalette } from '../palette.ts';
import type { TerminalOptions } from './terminal.ts';
import { visible } from '../../base/visible.ts';
import { wrap } from '../wrap.ts';

type Located = Pick<Judgement, 'location'>;
type NamedCall = NonNullable<Judgement['unresolved']>;

/** An acquiring call in a helper, and the calls at which its lock is judged. */
interface LockHelper {
  readonly location: Judgement['location'];
  readonly what: string;
  readonly callers: readonly Judgement['location'][];
}

/** What was made of one file. Judgements and findings of other files are passed over. */
export interface FileVerdicts {
  readonly file: { readonly path: string; readonly context: FileContext; readonly contextReason: string; readonly judged: boolean };
  readonly judgements: readonly Judgement[];
  readonly findings: readonly Finding[];
  /** The preset of each rule that is off by default. */
  readonly presets?: ReadonlyMap<string, string>;
  readonly lockHelpers?: readonly LockHelper[];
  readonly hotspots?: readonly Hotspot[];
  readonly clientCalls?: readonly (NamedCall & { readonly client: Located })[];
  readonly helperCalls?: readonly (NamedCall & { readonly reaches: readonly NamedCall[] })[];
  readonly unresolvedCalls?: readonly NamedCall[];
}

/** The answer to 'why is nothing reported here?': the file's context, and one line for each verdict, in the order of the text. */
export function toFileVerdicts(
  {
    file: { path, context, contextReason, judged },
    judgements,
    findings,
    presets,
    lockHelpers = [],
    hotspots = [],
    clientCalls = [],
    helperCalls = [],
    unresolvedCalls = [],
  }: FileVerdicts,
  { colours, width }: Pick<TerminalOptions, 'colours' | 'width'>,
): string {
  const palette = createPalette(colours);
  const head = `${palette.underline(visible(path))} is ${palette.bold(context)} code: ${visible(contextReason)}.`;
  const print = (body: readonly string[]): string => [head, ...body].map((line) => `${wrap(line, width, '    ')}\n`).join('');
  if (!judged)
    return print([`It is checked only with --context ${context}. If it runs on a server, list it under "contexts" in the settings.`]);
  const isHere = ({ location }: Located): boolean => location.path === path;
  const row = ({ location: { start } }: Located, ...cells: readonly string[]): string =>
    `  ${[palette.dim(`${String(start.line)}:${String(start.column)}`), ...cells].join('  ')}`.trimEnd();
  const ruleOf = ({ rule, verdict }: Judgement): string => {
    const preset = verdict === 'breaks' ? presets?.get(rule) : undefined;
    return palette.bold(rule) + (preset === undefined ? '' : ` (on with --preset ${preset})`);
  };
  const lines = [
    ...judgements.filter(isHere).map((one) => row(one, one.verdict, ruleOf(one), visible(wordsOf(one, findings)))),
    ...lockHelpers.flatMap(describeLockHelper),
    ...section(
      'Calls on clients',
      clientCalls.map((one) =>
        row(one, palette.bold('require-timeout'), visible(`\`${one.callee}\` is judged at its client, ${placeOf(one.client)}`)),
      ),
    ),
    ...section(
      'Calls through helpers. Explain their files for the verdicts there.',
      helperCalls.map((one) =>
        row(one, visible(`\`${one.callee}\` reaches ${one.reaches.map((call) => `\`${call.callee}\` at ${placeOf(call)}`).join(', ')}`)),
      ),
    ),
    ...section(
      'Hotspots: code for a person to judge, which never fails a run',
      hotspots
        .filter(isHere)
        .map((one) => row(one, one.source, palette.bold(one.rule), visible(`${one.suppression ? 'suppressed: ' : ''}${one.question}`))),
    ),
    ...section(
      'Awaited calls that were not resolved. If one is remote, declare it under "clients" in the settings.',
      unresolvedCalls.map((one) => row(one, visible(one.callee))),
    ),
  ];
  return print(
    lines.length > 0
      ? lines
      : ['No rule found anything to check. If it uses an unsupported client, declare that under "clients" in the settings.'],
  );
}

function section(title: string, rows: readonly string[]): readonly string[] {
  return rows.length === 0 ? [] : ['', title, ...rows];
}

function placeOf({ location: { path, start } }: Located): string {
  return `${path}:${String(start.line)}`;
}

function describeLockHelper({ location, what, callers }: LockHelper): readonly string[] {
  return [
    `Line ${String(location.start.line)}: ${visible(what)} takes a lock for its callers, so it is judged at`,
    ...callers.map(({ path, start }) => `  ${visible(path)}:${String(start.line)}`),
  ];
}

function wordsOf({ verdict, rule, location, reason = '', unresolved }: Judgement, findings: readonly Finding[]): string {
  if (unresolved !== undefined) return `${reason}: \`${unresolved.callee}\` at ${placeOf(unresolved)}`;
  if (verdict !== 'breaks') return reason;
  const finding = findings.find(
    (one) => one.rule === rule && one.location.path === location.path && one.location.start.offset === location.start.offset,
  );
  if (finding === undefined) return 'reported as part of another finding';
  return finding.suppression === undefined ? finding.message : `suppressed: ${finding.message}`;
}
