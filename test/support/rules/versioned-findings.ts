import { analyse } from '../../../src/engine/analyse.ts';
import { scratch } from '../scratch.ts';

export type Versions = Readonly<Record<string, string>>;

/** The messages of the rule's findings. */
export async function findings(rule: string, dependencies: Versions, code: string): Promise<string[]> {
  const root = scratch({ 'package.json': JSON.stringify({ dependencies }), 'src/app.ts': code });
  const { judgements } = await analyse({ root, rules: [rule], contexts: ['server'] });
  return judgements.filter(({ verdict }) => verdict === 'breaks').map(({ message }) => message ?? '');
}

export const STRIPE = `import Stripe from 'stripe'; const stripe = new Stripe(process.env.KEY);`;
export const PG = `import { Client, Pool } from 'pg';`;
