/** Retries and locks with several writes, each in a file of its own, before and after an edit. */
import * as fc from 'fast-check';

export const CHARGE = "await stripe.charges.create({ amount: 900, currency: 'eur', customer: guest });";
const WRITES = [
  'await prisma.visit.create({ data: { guest } });',
  'await prisma.ticket.create({ data: { guest } });',
  'await prisma.invoice.create({ data: { guest } });',
  CHARGE,
];
/** A payment is certain to be duplicated at any depth, while an insert in a callback's helper is only a hotspot. */
const TRANSFER = "await stripe.transfers.create({ amount: 900, currency: 'eur', destination: guest });";
const READ = 'await prisma.guest.findUnique({ where: { id: guest } });';
const CLIENTS = "import { prisma, redis, redlock, stripe } from './clients';\n";

export const SHAPES = {
  loop: (body: string) => `for (let attempt = 0; attempt < 3; attempt++) {
    try {
      ${body}
      return;
    } catch {
      await new Promise((done) => setTimeout(done, Math.random() * 200 * 2 ** attempt));
    }
  }`,
  retryHelper: (body: string) => `await pRetry(async () => {
      ${body}
  }, { retries: 3, randomize: true });`,
  lock: (body: string) => `if (!(await redis.set('lock:' + guest, '1', 'PX', 5000, 'NX'))) return;
  try {
      ${body}
  } finally {
    await redis.del('lock:' + guest);
  }`,
  lockHelper: (body: string) => `await redlock.using(['lock:' + guest], 5000, async () => {
      ${body}
  });`,
};

export const RULES = ['--rule', 'require-idempotency-key', '--rule', 'require-fencing'];

export const PROJECT = {
  'package.json': JSON.stringify({
    dependencies: { '@prisma/client': '5.18.0', ioredis: '5.4.1', 'p-retry': '6.2.0', redlock: '5.0.0-beta.2', stripe: '16.0.0' },
  }),
  'src/clients.ts': `import { PrismaClient } from '@prisma/client';
import Redis from 'ioredis';
import Redlock from 'redlock';
import Stripe from 'stripe';
export const prisma = new PrismaClient();
export const redis = new Redis({ commandTimeout: 500 });
export const redlock = new Redlock([redis]);
export const stripe = new Stripe(process.env.STRIPE_KEY);
`,
};

export const HEAD = `import pRetry from 'p-retry';\n${CLIENTS}`;

export function declaration(name: string, shape: keyof typeof SHAPES, steps: readonly string[]): string {
  return `export async function ${name}(guest: string) {\n  ${SHAPES[shape](steps.join('\n      '))}\n}\n`;
}

interface Code {
  readonly file: string;
  readonly name: string;
  readonly steps: readonly string[];
  /** The step that a helper makes, and whether that helper has a file of its own. */
  readonly helper?: { readonly step: string; readonly isImported: boolean };
  readonly rewrite?: (text: string) => string;
}

/** `step` is one of the code's writes, and `unused` is a write that it lacks. */
type Edit = (code: Code, step: string, unused: string) => Code;

const inHelper = (code: Code, step: string, isImported: boolean): Code => ({ ...code, helper: { step, isImported } });
const inserted = (code: Code, before: string, added: string): Code => ({
  ...code,
  steps: code.steps.flatMap((step) => (step === before ? [added, step] : step)),
});

const HARMLESS: Readonly<Record<string, Edit>> = {
  renameFunction: (code) => ({ ...code, name: `${code.name}Again` }),
  renameParameter: (code) => ({
    ...code,
    rewrite: (text) => text.replaceAll('{ guest }', '{ guest: guest }').replace(/guest(?=: string| }|[,)\]])/g, 'person'),
  }),
  renameClient: (code) => ({ ...code, rewrite: (text) => text.replace('{ prisma,', '{ prisma as db,').replaceAll('prisma.', 'db.') }),
  format: (code) => ({
    ...code,
    rewrite: (text) => `\n\n${text.replaceAll("'", '"').replaceAll(' });', ',\n});').replaceAll('  ', '\t')}`,
  }),
  moveFile: (code) => ({ ...code, file: `${code.file}-moved` }),
  reorder: (code) => ({ ...code, steps: code.steps.toReversed() }),
  moveToHelper: (code, step) => inHelper(code, step, false),
  moveFirstToHelper: (code) => inHelper(code, code.steps[0], false),
  moveToFile: (code, step) => inHelper(code, step, true),
  moveFirstToFile: (code) => inHelper(code, code.steps[0], true),
  addRead: (code, step) => inserted(code, step, READ),
  removeLast: (code) => ({ ...code, steps: code.steps.slice(0, -1) }),
};

const ADDING: Readonly<Record<string, Edit>> = {
  addWrite: (code, _, unused) => ({ ...code, steps: [...code.steps, unused] }),
  addEarlier: inserted,
  copyWrite: (code, step) => inserted(code, step, step),
  addInHelper: (code, step) => inHelper(inserted(code, step, TRANSFER), TRANSFER, false),
  addInFile: (code, step) => inHelper(inserted(code, step, TRANSFER), TRANSFER, true),
  addAndMoveFile: (code, _, unused) => ({ ...code, file: `${code.file}-moved`, steps: [...code.steps, unused] }),
};

function filesOf(shape: keyof typeof SHAPES, { file, name, steps, helper, rewrite = (text) => text }: Code): Record<string, string> {
  const own = declaration(
    name,
    shape,
    steps.map((step) => (step === helper?.step ? 'await step(guest);' : step)),
  );
  if (helper === undefined) return { [`src/${file}.ts`]: rewrite(HEAD + own) };
  const step = `export async function step(guest: string) {\n  ${helper.step}\n}\n`;
  return helper.isImported
    ? { [`src/${file}.ts`]: `import { step } from './${file}-step';\n${HEAD}${own}`, [`src/${file}-step.ts`]: CLIENTS + step }
    : { [`src/${file}.ts`]: HEAD + own + step };
}

export interface EditedFile {
  /** The file of the finding after the edit. */
  readonly path: string;
  readonly addsWrite: boolean;
  readonly before: Readonly<Record<string, string>>;
  readonly after: Readonly<Record<string, string>>;
}

/** Every shape with every edit. The seed chooses the writes, their order, and the one that is edited. */
export async function severalWrites(seed: number): Promise<readonly EditedFile[]> {
  const shapes = Object.keys(SHAPES) as (keyof typeof SHAPES)[];
  const cases = shapes.flatMap((shape) => Object.entries({ ...HARMLESS, ...ADDING }).map(([label, edit]) => ({ shape, label, edit })));
  const choice = fc.tuple(fc.shuffledSubarray(WRITES, { minLength: 3 }), fc.nat());
  const choices = await fc.sample(choice, { seed, numRuns: cases.length });
  return cases.map(({ shape, label, edit }, index) => {
    const [[unused = CHARGE, ...steps] = [], position = 0] = choices[index] ?? [];
    const code = { file: `${shape}-${label}`, name: `admit${index}`, steps };
    const edited = edit(code, steps[position % steps.length] ?? CHARGE, unused);
    return { path: `src/${edited.file}.ts`, addsWrite: label in ADDING, before: filesOf(shape, code), after: filesOf(shape, edited) };
  });
}
