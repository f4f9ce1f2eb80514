import { rules } from '../../../rules/registry.ts';
import { catalog, sharedTimeouts, type LibraryFacts, type SharedTimeout } from '../../catalog/index.ts';
import { didYouMean } from '../../base/nearest.ts';
import { rulesMatching } from '../rule-info.ts';
import { rulePageWithGuide, wholeRuleText } from '../rule-page.ts';
import { describeLibrary } from './describe-library.ts';
import { describeTopics, topicNames } from './describe-topics.ts';
import { listRules } from './list-rules.ts';
import { overviewOf } from './rule-overview.ts';
import { wrapMarkdown, wrapOutline } from './wrap-prose.ts';

export interface ExplainStyle {
  readonly width: number | undefined;
  /** Print the page of a rule instead of its overview. */
  readonly full: boolean;
}

/** A rule, or what the catalog knows of a library; of each range of versions but those in `omitted`. */
export function explainRuleOrLibrary(name: string, style: ExplainStyle, omitted: readonly LibraryFacts[] = []): string | undefined {
  const { width } = style;
  const id = name.replace(/^fallacies\//, '');
  if (rules.some((rule) => rule.id === id)) return describeRule(id, style);
  const found = librariesNamed(name);
  if (found.length === 0) return undefined;
  const shared = sharedTimeouts.filter((one) => one.name === name);
  return [
    ...shared.map((one) => describeSharedTimeout(one, width)),
    ...found.filter((one) => !omitted.includes(one)).map((one) => wrapOutline(describeLibrary(one), width)),
    ...(omitted.length > 0 ? [`For versions that this repository does not use: fallacies explain ${name} --full\n`] : []),
    ...listMatchingRules(name),
  ].join('\n');
}

/** The entries with this id, global or package. */
export function librariesNamed(name: string): readonly LibraryFacts[] {
  return catalog.filter(
    ({ id, packages, globals = {} }) => id === name || name in globals || packages.some((pattern) => stands(pattern, name)),
  );
}

/** A name from the review, or a part of a rule's name. A part that only one rule has stands for that rule. */
export function explainTerm(name: string, style: ExplainStyle): string | undefined {
  const topics = describeTopics(name, style.width);
  const [rule, ...others] = rulesMatching(name);
  if (topics.length === 0 && others.length === 0) return rule && describeRule(rule.id, style);
  return [...topics, ...listMatchingRules(name)].join('\n');
}

/** `; did you mean 'axios'?`, or nothing. */
export function suggestName(name: string): string {
  return didYouMean(name, known());
}

function describeRule(id: string, { width, full }: ExplainStyle): string {
  return wrapMarkdown(full ? wholeRuleText(id) : overviewOf(id, rulePageWithGuide(id)), width);
}

function listMatchingRules(part: string): readonly string[] {
  const matching = rulesMatching(part);
  return matching.length === 0 ? [] : [`Rules that match '${part}' (see fallacies explain RULE):\n${listRules('terminal', matching)}`];
}

function describeSharedTimeout({ name, code, notes }: SharedTimeout, width: number | undefined): string {
  return [
    `One timeout for every ${name} call`,
    '',
    code.replace(/^(?=.)/gm, '    '),
    ...notes.map((note) => wrapOutline(`  ${note}`, width)),
    '',
  ].join('\n');
}

/** `@aws-sdk/client-*` stands for `@aws-sdk/client-s3`. */
function stands(pattern: string, name: string): boolean {
  return pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : pattern === name;
}

function known(): readonly string[] {
  return [...rules.map(({ id }) => id), ...catalog.flatMap(({ id, packages }) => [id, ...packages]), ...topicNames];
}
