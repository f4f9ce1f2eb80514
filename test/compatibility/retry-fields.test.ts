import { describe, expect, it } from 'vitest';
import type { RetryNest } from '../../src/link/program-facts.ts';
import { inHelper, inLoop, run, STRIPE } from '../support/rules/retry-layers.ts';

const OPENAI = "import OpenAI from 'openai'; const ai = new OpenAI();";
const ASK = 'const answer = await ai.responses.create({ input });';

async function nestIn(setup: string, body: string): Promise<RetryNest> {
  const { sites } = await run(['no-nested-retry'], `${setup} export async function load(input, store) { ${body} }`);
  const nests = sites.flatMap((file) => file.nests).filter(({ role }) => role === 'outermost');
  expect(nests).toHaveLength(1);
  return nests[0];
}

it.each([
  ['OpenAI', OPENAI, 'ai.responses.create({ input })', { attemptsOption: 'maxRetries', obeysRetryAfter: true }],
  [
    'Anthropic',
    "import Anthropic from '@anthropic-ai/sdk'; const ai = new Anthropic({ maxRetries: 3 });",
    'ai.messages.create({ input })',
    { attemptsOption: 'maxRetries', obeysRetryAfter: true },
  ],
  [
    'Google Gen AI',
    "import { GoogleGenAI } from '@google/genai'; const ai = new GoogleGenAI({});",
    'ai.interactions.create({ input })',
    { attemptsOption: 'maxRetries', obeysRetryAfter: true },
  ],
  ['Stripe', STRIPE, "stripe.transfers.retrieve('tr_1')", { attemptsOption: 'maxNetworkRetries', clientErrors: [409] }],
  [
    'Supabase',
    "import { createClient } from '@supabase/supabase-js'; const db = createClient(process.env.URL, process.env.KEY);",
    "db.from('items').select().throwOnError()",
    { clientErrors: [] },
  ],
])('describes the retries of %s, and claims nothing of the loop around them', async (_, setup, call, expected) => {
  const { layers } = await nestIn(setup, inLoop(`return await ${call};`));
  const fields = layers.map(({ attemptsOption, obeysRetryAfter, clientErrors }) => ({ attemptsOption, obeysRetryAfter, clientErrors }));
  expect(fields).toEqual([{}, expected]);
});

describe.each([
  ['a loop', inLoop],
  ['p-retry', inHelper],
])('%s', (_, retried) => {
  it.each([
    [true, 'return answer.output_text;'],
    [undefined, "return await fetch(process.env.STORE, { method: 'PUT', body: answer.output_text });"],
    [true, "console.log('answered'); return answer;"],
    [undefined, 'return await store.save(answer);'],
    [undefined, 'return JSON.parse(answer.output_text);'],
    [undefined, 'if (answer.output_text) return answer;'],
    [undefined, "if (answer.output_text === '') throw new Error('empty'); return answer;"],
  ])('has repeatsOnlyCall %s if the attempt goes on with %s', async (expected, rest) => {
    expect((await nestIn(OPENAI, retried(`${ASK} ${rest}`))).repeatsOnlyCall).toBe(expected);
  });

  it.each([
    [true, 'return await ask(input);'],
    [undefined, 'const text = await pRetry(() => ask(input), { retries: 2 }); return JSON.parse(text);'],
    [undefined, 'let text; try { text = await ask(input); } finally { input = null; } return JSON.parse(text);'],
    [undefined, "await ask('first'); return await ask(input);"],
  ])('has repeatsOnlyCall %s for %s', async (expected, attempt) => {
    const wrapper = `${OPENAI} async function ask(input) { ${ASK} return answer; }`;
    expect((await nestIn(wrapper, retried(attempt))).repeatsOnlyCall).toBe(expected);
  });

  it('does not take a library with an unknown number of attempts for narrower', async () => {
    expect(await nestIn(STRIPE, retried('return await stripe.customers.retrieve(input);'))).not.toHaveProperty('innerIsNarrower');
  });

  it.each([
    [true, 'if (error.response?.status !== 429) throw error;'],
    [undefined, ''],
  ])('has innerIsNarrower %s around a loop with the filter "%s"', async (expected, filter) => {
    const inner = `import axios from 'axios'; async function get() { ${inLoop('return await axios.get(process.env.URL);', filter)} }`;
    expect((await nestIn(inner, retried('return await get();'))).innerIsNarrower).toBe(expected);
  });
});

it('does not say that a library takes no key because the catalog lists none', async () => {
  const send = inLoop('return await mail.send(message);');
  const { sites } = await run(
    ['require-idempotency-key'],
    `import mail from '@sendgrid/mail'; export async function send(message) { ${send} }`,
  );
  const effects = sites.flatMap(({ retries }) => retries).flatMap(({ runs }) => runs);
  expect(effects).toHaveLength(1);
  expect(effects[0]).not.toHaveProperty('takesNoKey');
});
