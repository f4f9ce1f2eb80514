import { rules } from '../../../rules/registry.ts';
import { InputError } from '../../base/input-error.ts';
import { provenanceOf } from '../../engine/provenance.ts';
import type { UnusedCode } from '../../reachability/index.ts';
import { toFileVerdicts, toWarnings, visible } from '../../report/index.ts';
import { wantsColours } from '../colours.ts';
import { progressTo } from '../progress.ts';
import { selectPaths } from '../select-paths.ts';
import type { Session } from '../session.ts';
import { terminalWidth } from '../terminal-width.ts';
import { explainImportedVersions } from './explain-versions.ts';
import { wrapOutline } from './wrap-prose.ts';

/** Analyses again, with every rule, and prints why a file is judged or is not, and what came of each site in it. */
export async function explainFile(given: string, { io, engine }: Session): Promise<void> {
  const selection = selectPaths([given], io.cwd);
  const { paths } = selection;
  const progress = progressTo(io.stderr);
  const { analyse } = await engine();
  const analysis = await analyse({
    ...selection,
    contexts: ['server'],
    preset: 'all',
    hotspots: true,
    onProgress: progress.tell,
  });
  await progress.clear();
  const { files, judgements, findings, hotspots = [], warnings } = analysis;
  await io.stderr.write(
    toWarnings(
      warnings.filter(({ path }) => path === paths[0]),
      [],
    ),
  );
  const file = files.find(({ path }) => path === paths[0]);
  if (file === undefined)
    throw new InputError(`${given} was not analysed: pass a single source file that is not excluded by .gitignore or the settings`);
  const width = terminalWidth(io);
  const provenance = file.judged ? provenanceOf(analysis) : undefined;
  const lockHelpers = provenance?.world.lockHelpers(file.path) ?? [];
  const clientCalls = provenance?.judged.find(({ path }) => path === file.path)?.sites.clientCalls ?? [];
  const unresolvedCalls = provenance?.world.unresolvedCalls(file.path) ?? [];
  const helperCalls = provenance?.world.helperCalls(file.path) ?? [];
  const presets = new Map(rules.filter(({ preset }) => preset !== 'recommended').map(({ id, preset }) => [id, preset]));
  const verdicts = toFileVerdicts(
    { file, judgements, findings, presets, lockHelpers, hotspots, clientCalls, helperCalls, unresolvedCalls },
    { colours: wantsColours(io), width },
  );
  const unused = describeUnused(provenance?.unusedIn(file.path));
  await io.stdout.write(verdicts + wrapOutline(unused + explainImportedVersions(analysis, file.judged ? [file.path] : []), width));
}

function describeUnused(unused: readonly UnusedCode[] = []): string {
  if (unused.length === 0) return '';
  return `\nCode that seems to be unused\n${unused.map(({ line, reason }) => `  line ${String(line)}: ${visible(reason)}\n`).join('')}`;
}
