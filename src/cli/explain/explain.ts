import { rules } from '../../../rules/registry.ts';
import { catalog, sharedTimeouts, type SharedTimeout } from '../../catalog/index.ts';
import { InputError } from '../../base/input-error.ts';
import { didYouMean } from '../../base/nearest.ts';
import { rulePage } from '../rule-page.ts';
import { describeLibrary } from './describe-library.ts';
import { withOverview } from './rule-overview.ts';

/** The page of a rule, or what the catalog knows of a library; of each range of versions when there are several. */
export function explain(name: string): string {
  const id = name.replace(/^fallacies\//, '');
  if (rules.some((rule) => rule.id === id)) return withOverview(rulePage(id));
  const found = catalog.filter(
    ({ id, packages, globals = {} }) => id === name || name in globals || packages.some((pattern) => stands(pattern, name)),
  );
  if (found.length === 0) throw new InputError(`there is no rule and no library '${name}'${didYouMean(name, known())}`);
  const shared = sharedTimeouts.filter((one) => one.name === name);
  return [...shared.map(describeSharedTimeout), ...found.map(describeLibrary)].join('\n');
}

function describeSharedTimeout({ name, code, notes }: SharedTimeout): string {
  return [`One timeout for every ${name} call`, '', code.replace(/^(?=.)/gm, '    '), ...notes.map((note) => `  ${note}`), ''].join('\n');
}

/** `@aws-sdk/client-*` stands for `@aws-sdk/client-s3`. */
function stands(pattern: string, name: string): boolean {
  return pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : pattern === name;
}

function known(): readonly string[] {
  return [...rules.map(({ id }) => id), ...catalog.flatMap(({ id, packages }) => [id, ...packages])];
}
