/** Lists which advice the fixtures print for which library. */
import { fill } from '../../rules/shared/core/define-rule.ts';
import type { Judgement } from '../../rules/shared/core/finding.ts';
import { rules } from '../../rules/registry.ts';
import { catalog } from '../../src/catalog/index.ts';
import type { Case } from './cases.ts';

export interface Wording {
  readonly rule: string;
  readonly text: string;
  readonly libraries: readonly string[];
}

/** Their advice is written for each library in the catalog, and `lab timeouts` runs it. */
const TIMEOUT_RULES = ['require-timeout', 'no-ineffective-timeout'];
const PACKAGES = new Set<string>(catalog.flatMap(({ packages }) => packages));
const IMPORT = /(?:from |require\()'((?:@[\w.-]+\/)?[\w.-]+)/g;

const sorted = (texts: readonly string[]): readonly string[] => [...new Set(texts)].sort();

export function wordingsOf({ files }: Case, findings: readonly Judgement[]): readonly Wording[] {
  const imported = [...[...files.values()].join('\n').matchAll(IMPORT)].map(([, name = '']) => name).filter((name) => PACKAGES.has(name));
  return findings
    .filter(({ rule }) => !TIMEOUT_RULES.includes(rule))
    .map(({ rule, messageId = '', data = {} }) => {
      const { library, broker, field } = data;
      const text = fill(rules.find(({ id }) => id === rule)?.messages[messageId]?.fix ?? '', data);
      const named = library ?? broker ?? '';
      return {
        rule,
        text: field === undefined ? text : text.replaceAll(`expected ${field}`, 'expected {field}'),
        libraries: named === '' ? imported.map((name) => `\`${name}\``) : [named],
      };
    });
}

export function wordingList(wordings: readonly Wording[]): string {
  const sections = sorted(wordings.map(({ rule }) => rule)).map((id) => {
    const ofRule = wordings.filter(({ rule }) => rule === id);
    const lines = sorted(ofRule.map(({ text }) => text)).flatMap((text) => [
      `- ${text}`,
      ...sorted(ofRule.flatMap((one) => (one.text === text ? one.libraries : []))).map((library) => `  - ${library}`),
    ]);
    return `## ${id}\n\n${lines.join('\n')}\n`;
  });
  return `# Advice by library

Generated from \`fixtures/rules\` by \`npm run wordings\`. Before you accept a new pair, run that advice on that library.
Where a finding names no library, the catalogued packages that its fixture imports are listed, in code font.

${sections.join('\n')}`;
}
