/** Puts each form of code under each check that asks the same question about it. */
import { analyse } from '../../src/index.ts';
import { scratch } from './scratch.ts';

export interface Table<Form> {
  readonly forms: Record<string, readonly [answer: number, form: Form, head?: string]>;
  readonly checks: Record<string, readonly [rule: string, reportsOn: number, write: (form: Form) => string]>;
  /** The checks that may give a hotspot instead of a finding. */
  readonly mayAsk: readonly string[];
  readonly prelude: string;
  readonly dependencies: Record<string, string>;
}

/** Each cell has a file and database tables of its own: `@` becomes a prefix. */
export async function wrongCells<Form>({ forms, checks, mayAsk, prelude, dependencies }: Table<Form>) {
  const cells = Object.entries(forms).flatMap(([name, [answer, form, head = '']], row) =>
    Object.entries(checks).map(([check, [rule, reportsOn, write]], column) => ({
      name,
      check,
      rule,
      isFault: answer === reportsOn,
      path: `src/${check}-${String(row)}.ts`,
      text: head + prelude + write(form).replaceAll('@', `z${String.fromCharCode(97 + row, 97 + column)}_`),
    })),
  );
  const root = scratch({
    'package.json': JSON.stringify({ name: 'm', type: 'module', dependencies }),
    ...Object.fromEntries(cells.map(({ path, text }) => [path, text])),
  });
  const { findings, hotspots = [] } = await analyse({ root, rules: [...new Set(cells.map(({ rule }) => rule))], hotspots: true });
  return cells
    .filter(({ check, rule, path, isFault }) => {
      const reported = isFault && mayAsk.includes(check) ? [...findings, ...hotspots] : findings;
      return reported.some((one) => one.rule === rule && one.location.path === path) !== isFault;
    })
    .map(({ name, check }) => `${name}: ${check}`);
}

export const route = (b: string) =>
  `import express from 'express';\nexpress().post('/run', async (req,res)=>{ await run(req.body); res.end(); }).listen(80);\nasync function run(e) {\n${b}\n}`;
export const hook = (b: string) =>
  `import express from 'express';\nexpress().post('/stripe', async (req,res)=>{ const event = stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], process.env.W); await run(event.data.object, event); res.end(); }).listen(80);\nasync function run(e, event) {\n${b}\n}`;
export const retried = (b: string) => `import retry from 'p-retry';\n` + route(`await retry(async () => {\n${b}\n}, { retries: 3 });`);
