/** fixtures/cases/sight has the plain forms. */
import { expect, it } from 'vitest';
import { judgedBy } from '../support/outcome.ts';

const CALL = `export const pay = () => fetch('https://bank.example.com/fines');`;

it.each([
  ['nothing', '', '', 'finding'],
  ['a page that imports it', `import './bank';`, '', 'quiet'],
  ['a page that imports the same code', `import './token';`, '', 'quiet'],
  ['its own import of a page', '', `import './Shelf';`, 'quiet'],
])('a file that imports server code, with %s against it', async (_, page, bank, expected) => {
  const { outcome } = await judgedBy('require-timeout', {
    'src/Shelf.tsx': `import { render } from 'react-dom';\n${page}\nrender(<ul />);`,
    'src/token.ts': `import { SSMClient } from '@aws-sdk/client-ssm';\nexport const token = () => SSMClient.name;`,
    'src/bank.ts': `import { token } from './token';\n${bank}\n${CALL} pay(token());`,
  });
  expect(outcome).toBe(expected);
});

it.each([
  ['nuxt', 1],
  ['h3', 0],
])('resolves #shared only for Nuxt: %s', async (framework, expected) => {
  const { findings } = await judgedBy('require-idempotency-key', {
    'shared/bank.ts': `import axios from 'axios'; export const bank = axios.create({ timeout: 4000 });`,
    'server/api/pay.ts': `import type {} from '${framework}'; import retry from 'p-retry'; import { bank } from '#shared/bank';
      export default defineEventHandler((event) => retry(() => bank.post('/charges', event), { retries: 3 }));`,
  });
  expect(findings).toHaveLength(expected);
});

it('leaves out a build plugin, which needs only Node', async () => {
  const { outcome } = await judgedBy('require-timeout', {
    'src/Shelf.tsx': `import { render } from 'react-dom';\nrender(<ul />);`,
    'src/scan.ts': `import { readdirSync } from 'node:fs';\nexport const scan = () => readdirSync('.');`,
    'src/pages.ts': `import { scan } from './scan';\n${CALL} pay(scan());`,
  });
  expect(outcome).toBe('quiet');
});
