import { analyse } from '../../../src/engine/analyse.ts';
import { scratch } from '../scratch.ts';

const dependencies = { '@supabase/supabase-js': '2.120.1', openai: '6.49.0', stripe: '23.4.0' };
export const MANIFEST = { 'package.json': JSON.stringify({ dependencies }) };
export const IMPORTS = "import pRetry from 'p-retry'; import { setTimeout as sleep } from 'node:timers/promises';";
export const STRIPE = "import Stripe from 'stripe'; const stripe = new Stripe(process.env.KEY);";

export const inLoop = (attempt: string, filter = ''): string => `for (let i = 0; ; i++) {
  try { ${attempt} } catch (error) { ${filter} if (i >= 3) throw error; await sleep(Math.random() * 200 * 2 ** i); } }`;
export const inHelper = (attempt: string): string => `return pRetry(async () => { ${attempt} }, { retries: 3 });`;

export function run(rules: readonly string[], source: string) {
  const root = scratch({ ...MANIFEST, 'src/index.ts': `${IMPORTS} ${source}` });
  return analyse({ root, contexts: ['server'], rules, hotspots: true });
}

export async function messageOf(rule: string, source: string): Promise<string> {
  return (await run([rule], source)).findings.map(({ message }) => message).join('\n');
}
