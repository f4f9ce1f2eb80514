import { expect, it } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { scratch } from '../support/scratch.ts';

const rates = `const RATES = 'https://rates.acme.dev';

export async function rates(currency: string, mode: string) {
  if (process.env.NODE_ENV === 'development' && process.env.REPLAY) {
    return fetch(\`\${RATES}/recorded/\${currency}\`);
  }
  if (process.env.NODE_ENV === 'development' || process.env.PREVIEW) {
    return fetch(\`\${RATES}/preview/\${currency}\`); // breaks
  }
  if (mode === 'test') {
    return fetch(\`\${RATES}/sandbox/\${currency}\`); // breaks
  }
  return fetch(\`\${RATES}/\${currency}\`); // breaks
}

export async function resetRates() {
  if (process.env.NODE_ENV === 'production') throw new Error('not here');
  await fetch(\`\${RATES}/reset\`, { method: 'POST' });
}

export async function announce() {
  if (process.env.NODE_ENV === 'test') return;
  await fetch(\`\${RATES}/announce\`, { method: 'POST' }); // breaks
}
`;

it('reports nothing in branches that NODE_ENV excludes in production', async () => {
  const { findings } = await analyse({ root: scratch({ 'src/rates.ts': rates }), contexts: ['server'], rules: ['require-timeout'] });
  const marked = rates.split('\n').flatMap((line, at) => (line.endsWith('// breaks') ? [at + 1] : []));
  expect(findings.map(({ location }) => location.start.line)).toEqual(marked);
});
