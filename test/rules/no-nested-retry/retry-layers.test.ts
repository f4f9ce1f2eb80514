import { describe, expect, it } from 'vitest';
import { reported } from '../../support/reported.ts';
import { MANIFEST, IMPORTS, STRIPE, inLoop, inHelper, run, messageOf } from '../../support/rules/retry-layers.ts';

describe.each([
  ['a loop', inLoop],
  ['p-retry', inHelper],
])('%s', (_, retried) => {
  const ASK = 'const answer = await ai.responses.create({ input });';

  it('names the switch of the library, and chooses no layer', async () => {
    const source = `import OpenAI from 'openai'; const ai = new OpenAI(); export async function ask(input) { ${retried(`${ASK} return answer;`)} }`;
    expect(await messageOf('no-nested-retry', source)).toMatch(
      /Keep one retry for each kind of error.*`maxRetries: 0` turns off the retries of openai/,
    );
  });

  it.each([
    ['nothing', 'return await QUERY;'],
    ['nothing', 'const { data } = await QUERY; return data;'],
    ['finding', 'return await QUERY.throwOnError();'],
    ['finding', 'const { data, error } = await QUERY; if (error) throw error; return data;'],
    ['finding', 'return unwrap(await QUERY);'],
    ['finding', 'return await QUERY.then(unwrap);'],
  ])('gives %s around the Supabase query in %s', async (result, attempt) => {
    const source = `${IMPORTS} import { createClient } from '@supabase/supabase-js'; const db = createClient(process.env.URL, process.env.KEY);
      function unwrap({ data, error }) { if (error) throw error; return data; }
      export async function load() { ${retried(attempt.replace('QUERY', "db.from('items').select()"))} }`;
    expect(await reported('no-nested-retry', source, MANIFEST)).toBe(result);
  });
});

it('accepts an outer retry for a rate limit that the library does not retry', async () => {
  const source = (filter: string): string =>
    `${STRIPE} export async function load(id) { ${inLoop('return await stripe.transfers.retrieve(id);', filter)} }`;
  expect(await messageOf('no-nested-retry', source(''))).toContain('Keep one retry');
  expect(await messageOf('no-nested-retry', source('if (error.statusCode !== 429) throw error;'))).toBe('');
});

it('accepts an outer retry that skips the failures of the inner one', async () => {
  const source = (filter: string): string => `import axios from 'axios';
    async function get() { ${inLoop('return await axios.get(process.env.URL);', 'if (error.response?.status !== 429) throw error;')} }
    export async function load() { ${inLoop('return await get();', filter)} }`;
  expect(await messageOf('no-nested-retry', source(''))).toContain('Keep one retry');
  expect(await messageOf('no-nested-retry', source('if (error.response?.status === 429) throw error;'))).toBe('');
});

it('reports a nest beside a low finding on the same retry', async () => {
  const rulesWith = async (pause: string): Promise<readonly string[]> => {
    const source = `import OpenAI from 'openai'; const ai = new OpenAI();
      export async function list() { for (let i = 0; i < 9; i++) { try { return await ai.models.list(); } catch { ${pause} } } }`;
    const { findings } = await run(['no-nested-retry', 'require-backoff'], source);
    return findings.map(({ rule, severity }) => `${rule} ${severity === 'low' ? 'is low' : 'fails'}`).sort();
  };
  expect(await rulesWith('await sleep(200);')).toEqual(['no-nested-retry is low', 'require-backoff is low']);
  expect(await rulesWith('')).toEqual(['require-backoff fails']);
});
