import { rules } from '../../rules/registry.ts';
import { InputError } from '../base/input-error.ts';
import type { RuleInfo } from '../report/index.ts';
import { ruleUrl } from '../base/tool.ts';
import { didYouMean } from '../base/nearest.ts';

const SHORTEST_PART = 3;

/** What reports say of the rules, by id. */
export function ruleInfos(): readonly RuleInfo[] {
  return rules.map(({ id, description, question, fallacy, severity, preset, items }) => ({
    id,
    description,
    question,
    fallacy,
    severity,
    preset,
    items,
    url: ruleUrl(id),
  }));
}

/** The rules with a word that starts with `part` or its singular: `locks` finds `require-lock-ttl`, but no `clock` rule. */
export function rulesMatching(part: string): readonly RuleInfo[] {
  const words = part
    .toLowerCase()
    .replace(/^fallacies\//, '')
    .replaceAll(' ', '-');
  const stems = [words, words.replace(/ies$/, 'y').replace(/s$/, '')].filter(({ length }) => length >= SHORTEST_PART);
  return ruleInfos().filter(({ id }) => stems.some((stem) => `-${id}`.includes(`-${stem}`)));
}

function suggestRules(name: string, known: readonly string[]): string {
  const matching = rulesMatching(name).map(({ id }) => `'${id}'`);
  if (matching.length === 0) return didYouMean(name, known);
  return `; did you mean ${matching.length > 1 ? 'one of ' : ''}${matching.join(', ')}?`;
}

/** Ids as given, `fallacies/` in front or not. */
export function parseRuleIds(given: readonly string[]): readonly string[] {
  const known = rules.map(({ id }) => id);
  return [
    ...new Set(
      given.map((name) => {
        const id = name.replace(/^.*\//, '');
        if (!known.includes(id)) throw new InputError(`there is no rule '${name}'${suggestRules(id, known)}`);
        return id;
      }),
    ),
  ].sort();
}
