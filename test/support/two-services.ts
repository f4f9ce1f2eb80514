import type { Review } from '../../checklist/index.ts';
import { SIGNED } from './answer-project.ts';
import { fetching } from './git-repository.ts';
import { JOIN } from './places-project.ts';
import { fallacies } from './real-cli.ts';
import { scratch } from './scratch.ts';

export const SERVICES = ['orders', 'billing'] as const;

/** Adds two places to `no-timeout`, and the problem `plaintext`, whose two places have no fingerprint. */
export const PLAIN_CALLS = ['stock', 'prices']
  .map((name, index) => `app.get('/${name}', async (req, res) => {\n  res.json(await fetch('http://10.0.0.${index + 1}/${name}'));\n});\n`)
  .join('');

/** Each service has two places, at lines 6 and 11 of its `src/main.js`, and the problem `no-timeout`. */
export function twoServices(moreCode = ''): string {
  const filesOf = (name: string): [string, string][] => [
    [
      `services/${name}/package.json`,
      JSON.stringify({ name, type: 'module', scripts: { start: 'node src/main.js' }, dependencies: { express: '5', pg: '8' } }),
    ],
    [`services/${name}/src/main.js`, `${JOIN}${fetching(name)}await load();\n${moreCode}`],
  ];
  return scratch({
    '.git/': '',
    'package.json': JSON.stringify({ name: 'shop', private: true, workspaces: ['services/*'] }),
    'design-review.yml': SIGNED,
    ...Object.fromEntries(SERVICES.flatMap(filesOf)),
  });
}

export async function serviceReview(root: string, service?: string): Promise<Review> {
  const { stdout } = await fallacies(root, 'review', '--json', ...(service === undefined ? [] : ['--service', service]));
  return JSON.parse(stdout) as Review;
}
