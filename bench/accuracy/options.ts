import { parseArgs } from 'node:util';
import type { Confidence } from './label.ts';
import type { LabelFolder } from './read-labels.ts';

export const USAGE = `npm run accuracy -- --corpus DIR | --sarif DIR   holds findings against the labels
  --corpus DIR       run the built command line over DIR/<owner>+<name>
  --sarif DIR        score DIR/<owner>+<name>.sarif instead of running anything
  --out DIR          keep the SARIF files there (default: a new temporary folder)
  --more             the development set (labels/more) instead, which does not decide whether a version is accepted
  --held-out         the repositories of labels/held-out: figures and samples, no lists
  --scenarios        the sites of the scenarios money, leases and sync instead; takes --corpus, --rule and --list
  --repo NAME        only this repository (owner/name or name); may be repeated
  --rule RULE        only this rule
  --disable ID       run the sources without this name heuristic (TOPIC/NAME) or topic; may be repeated
  --confidence high  only labels of high confidence (default: all)
  --list             each miss, each false alarm and each unread finding
  --sample N         N unread findings of each repository, to be read by a person
  --seed S           another seed, another sample (default: 0)
  --disputed         score with the verdicts that we hold where a label is disputed
  --hotspots         only the coverage by findings and hotspots, from one analysis of each repository
  --json             figures and lists as JSON
  --gate             exit 1 unless every family passes`;

export interface Options {
  corpus: string | undefined;
  sarif: string | undefined;
  out: string | undefined;
  /** Folder below `labels`; '' holds those by which a version is accepted. */
  labels: LabelFolder;
  repositories: string[];
  rule: string | undefined;
  disable?: string[];
  confidence: Confidence;
  list: boolean;
  sample: number;
  seed: string;
  disputed: boolean;
  hotspots?: boolean;
  scenarios?: boolean;
  json: boolean;
  gate: boolean;
}

/** Throws an Error with a message for the user. */
export function readOptions(args: string[]): Options {
  const { values } = parseArgs({
    args,
    options: {
      corpus: { type: 'string' },
      sarif: { type: 'string' },
      out: { type: 'string' },
      more: { type: 'boolean', default: false },
      'held-out': { type: 'boolean', default: false },
      repo: { type: 'string', multiple: true, default: [] },
      rule: { type: 'string' },
      disable: { type: 'string', multiple: true },
      confidence: { type: 'string', default: 'medium' },
      list: { type: 'boolean', default: false },
      sample: { type: 'string', default: '0' },
      seed: { type: 'string', default: '0' },
      disputed: { type: 'boolean', default: false },
      hotspots: { type: 'boolean' },
      scenarios: { type: 'boolean' },
      json: { type: 'boolean', default: false },
      gate: { type: 'boolean', default: false },
    },
  });
  const { corpus, sarif, out, repo: repositories, confidence, rule, more, 'held-out': heldOut, ...rest } = values;
  const sample = Number(rest.sample);
  if ((corpus === undefined) === (sarif === undefined)) throw new Error(`give either --corpus DIR or --sarif DIR\n\n${USAGE}`);
  if (rest.disable && sarif !== undefined) throw new Error('--disable needs a new run: give --corpus DIR');
  if (rest.hotspots && [sarif, out, rest.disable, rest.list, rest.json, rest.gate, sample].some(Boolean)) {
    throw new Error('--hotspots goes without --sarif, --out, --disable, --list, --sample, --json and --gate');
  }
  if (rest.scenarios && [sarif, out, more, heldOut, repositories.length, rest.disable, rest.hotspots, rest.json, rest.gate, sample].some(Boolean)) {
    throw new Error('--scenarios takes only --corpus, --rule and --list');
  }
  if (confidence !== 'high' && confidence !== 'medium') throw new Error('--confidence is high or medium');
  if (!Number.isInteger(sample) || sample < 0) throw new Error('--sample is a whole number');
  return { ...rest, corpus, sarif, out, repositories, confidence, rule, sample, labels: folderOf(more, heldOut, rest.list || rest.json) };
}

function folderOf(more: boolean, heldOut: boolean, listsMisses: boolean): LabelFolder {
  if (more && heldOut) throw new Error('give either --more or --held-out');
  if (heldOut && listsMisses) throw new Error('--held-out goes without --list and --json: labels whose misses have been read no longer tell how strange code fares');
  return heldOut ? 'held-out' : more ? 'more' : '';
}
