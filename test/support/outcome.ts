import { analyse } from '../../src/index.ts';
import { scratch } from './scratch.ts';

/** What one rule says about a small service, which depends on the packages that it imports. A text is its `src/index.ts`. */
export async function judgedBy(rule: string, source: string | Record<string, string>, scripts = {}) {
  const files = typeof source === 'string' ? { 'src/index.ts': source } : source;
  const imported = [
    ...Object.values(files)
      .join('\n')
      .matchAll(/from '((?:@[\w-]+\/)?[\w-]+)['/]/g),
  ];
  const dependencies = Object.fromEntries(imported.map(([, name = '']) => [name, '*']));
  const root = scratch({
    'package.json': JSON.stringify({ name: 'shop', private: true, type: 'module', scripts, dependencies }),
    ...files,
  });
  const { findings, hotspots = [], judgements } = await analyse({ root, rules: [rule], hotspots: true });
  const isUnknown = judgements.some(({ verdict }) => verdict === 'unknown');
  const outcome = findings.length > 0 ? 'finding' : hotspots.length > 0 ? 'question' : isUnknown ? 'unknown' : 'quiet';
  return { root, findings, hotspots, judgements, outcome };
}
