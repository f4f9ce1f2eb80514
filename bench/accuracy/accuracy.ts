import { collectByRunning, collectExisting, type Collected } from './collect.ts';
import { applyDisputes, indexDisputes } from './disputes.ts';
import { selectHeuristics } from './heuristics.ts';
import { measureHotspots } from './hotspots.ts';
import type { LabelSet } from './label.ts';
import { readOptions, USAGE, type Options } from './options.ts';
import { readDisputes, readLabelSets, readRepositoryNames } from './read-labels.ts';
import { reportFigures } from './report-figures.ts';
import { reportLists, reportSample } from './report-lists.ts';
import { readSites, SCENARIOS, scoreScenario } from './scenarios.ts';
import { summarise, type Summary } from './summarise.ts';
import { toJson } from './to-json.ts';

try {
  const args = process.argv.slice(2);
  if (args.includes('--help')) console.log(USAGE);
  else await main(readOptions(args));
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 2;
}

async function main(options: Options): Promise<void> {
  if (options.scenarios) return printScenarios(options);
  if (options.disable) await selectHeuristics(options.disable);
  const labelled = readLabelSets(options.labels);
  const disputeOf = indexDisputes(options.labels === '' ? readDisputes() : [], labelled);
  const corpus = options.disputed ? labelled.map((set) => applyDisputes(set, disputeOf)) : labelled;
  if (options.hotspots) {
    console.log((await measureHotspots(select(corpus, options.repositories), options.corpus ?? '.', options)).join('\n'));
    return;
  }
  const collected = collect(select(corpus, options.repositories), options);
  const summary = summarise(collected.results, corpus, options);
  const lines = options.json
    ? [JSON.stringify(toJson(summary, collected.absent, collected.warnings), null, 1)]
    : [...report(summary, collected, corpus, options), ...detail(summary, options)];
  console.log(lines.join('\n'));
  if (options.gate && !passes(summary, collected)) process.exitCode = 1;

  function detail({ repositories }: Summary, { list, sample }: Options): string[] {
    return [
      ...(list ? ['', ...repositories.flatMap((one) => reportLists(one, disputeOf))] : []),
      ...(sample > 0 ? ['', ...repositories.flatMap(reportSample)] : []),
    ];
  }
}

async function printScenarios({ corpus = '.', rule, list }: Options): Promise<void> {
  const chosen = SCENARIOS.filter((scenario) => rule === undefined || readSites(scenario).some((site) => site.rule === rule));
  if (chosen.length === 0) throw new Error(`no scenario has the rule ${String(rule)}`);
  for (const scenario of chosen) console.log([scenario, ...(await scoreScenario(readSites(scenario), corpus, list))].join('\n  '));
}

function collect(sets: LabelSet[], { corpus, sarif, out, disable }: Options): Collected {
  return sarif === undefined ? collectByRunning(sets, corpus ?? '.', out, disable) : collectExisting(sets, sarif);
}

function report(summary: Summary, collected: Collected, corpus: LabelSet[], { disputed, disable }: Options): string[] {
  return [
    ...(disputed ? ['Disputed labels count as we hold them.', ''] : []),
    ...(disable ? [`Disabled heuristics: ${disable.join(', ')}`, ''] : []),
    ...reportFigures(summary, `${collected.results.length} of ${corpus.length} repositories`),
    ...collected.absent.map((repository) => `not laid out, so not scored: ${repository}`),
    ...collected.warnings.map((warning) => `warning: ${warning}`),
    `SARIF in ${collected.folder}`,
  ];
}

function passes({ judged }: Summary, { absent }: Collected): boolean {
  return absent.length === 0 && judged?.every((family) => family.passes) === true;
}

function select(sets: LabelSet[], names: string[]): LabelSet[] {
  const isNamed = ({ repository }: Pick<LabelSet, 'repository'>, name: string): boolean =>
    [repository, repository.replace('/', '+'), repository.split('/')[1]].includes(name);
  const unknown = names.find((name) => !sets.some((set) => isNamed(set, name)));
  if (unknown && readRepositoryNames('archived').some((repository) => isNamed({ repository }, unknown))) {
    throw new Error(`no labels for ${unknown} in this set; bench/accuracy/archived-set.txt says how to restore them for --more`);
  }
  if (unknown) throw new Error(`no labels for ${unknown}; there are ${sets.map((set) => set.repository).join(', ')}`);
  return names.length === 0 ? sets : sets.filter((set) => names.some((name) => isNamed(set, name)));
}
