import type { Rule } from '../../rules/shared/core/define-rule.ts';
import { HEADLINE_RULES } from '../base/headline-rules.ts';
import { BELOW_THRESHOLD } from './gate.ts';
import { FAIL_ON_SETTING, HOTSPOTS, PROJECT_SETTING } from './lint-settings.ts';
import { parser, type Parser } from './parser.ts';
import { createProcessor, type Processor } from './processor.ts';

type RuleEntry = 'error' | 'warn' | ['error' | 'warn', object];

/** A flat config. */
export interface Config<Plugin> {
  name: string;
  plugins: { fallacies: Plugin };
  rules: Record<string, RuleEntry>;
  settings?: Record<string, unknown>;
}

/**
 * `recommended`: rules of high precision, safe to switch on everywhere. `strict`: all rules, with the stricter of their options.
 * `all`: all rules, with the options of `recommended`. `project`: another name for `recommended`.
 * `editor`: `recommended`, and warnings for the hotspots of the four headline hazards.
 * `check`: what `fallacies check` reports, with an error for exactly the findings that fail it.
 * `parser`: lets ESLint open TypeScript files without typescript-eslint. It enables no rule, and other rules report and fix nothing under it.
 */
export type Configs<Plugin> = Record<'recommended' | 'strict' | 'all' | 'project' | 'editor' | 'check', Config<Plugin>> & {
  parser: Config<Plugin> & {
    files: string[];
    languageOptions: { parser: Parser; parserOptions: Record<string, boolean> };
    processor: Processor;
  };
};

export function createConfigs<Plugin extends { readonly rules: object }>(plugin: Plugin, rules: readonly Rule[]): Configs<Plugin> {
  const config = (name: string, chosen: readonly Rule[], entry: (rule: Rule) => RuleEntry): Config<Plugin> => ({
    name: `fallacies/${name}`,
    plugins: { fallacies: plugin },
    rules: Object.fromEntries(chosen.map((rule) => [`fallacies/${rule.id}`, entry(rule)])),
  });
  const recommended = rules.filter(({ preset }) => preset === 'recommended');
  const errors = config('check', rules, () => 'error');
  const project = { ...config('project', recommended, severityOf), settings: { [PROJECT_SETTING]: true } };
  return {
    recommended: config('recommended', recommended, severityOf),
    project,
    editor: {
      ...project,
      name: 'fallacies/editor',
      rules: { ...project.rules, [`fallacies/${HOTSPOTS}`]: ['warn', { project: true, rules: HEADLINE_RULES }] },
    },
    strict: config('strict', rules, (rule) =>
      rule.options.strict === undefined ? severityOf(rule) : [severityOf(rule), rule.options.strict],
    ),
    all: config('all', rules, severityOf),
    check: {
      ...errors,
      rules: { ...errors.rules, [`fallacies/${BELOW_THRESHOLD}`]: 'warn' },
      settings: { [PROJECT_SETTING]: true, [FAIL_ON_SETTING]: 'medium' },
    },
    parser: {
      ...config('parser', [], severityOf),
      files: ['**/*.{ts,tsx,mts,cts}'],
      languageOptions: { parser, parserOptions: { fallaciesProcessor: true } },
      processor: createProcessor(Object.getOwnPropertyNames(plugin.rules)),
    },
  };
}

/** The level of a rule in the configs. */
export function severityOf({ severity }: Rule): 'error' | 'warn' {
  return severity === 'critical' || severity === 'high' ? 'error' : 'warn';
}
