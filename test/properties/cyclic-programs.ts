/** Puts recursion, import cycles and many callers into the programs of the rewrite matrix. They are analysed, never run. */
import * as fc from 'fast-check';
import { cells, filesOf, type Cell } from '../../bench/rewrites/matrix/cells.ts';
import type { Indirection, Step } from '../../bench/rewrites/matrix/indirections.ts';

/** How a function does its `$work` and reaches the `$next` one: by a call with `$args`, or by passing it as a callback. */
const EDGES = [
  'if (input.more) return $next($args); $work',
  'await $next($args); $work',
  'void $next($args); $work',
  'if (await $next($args)) return; $work',
  'const seen = await $next($args); if (!seen) { $work } return seen;',
  'for (const child of input.children) await $next($args); $work',
  'try { $work } catch (error) { return $next($args); }',
  'try { $work } catch (error) { await $next($args); throw error; }',
  'try { await $next($args); } catch (error) { $work }',
  'try { $work } finally { await $next($args); }',
  'if (input.more) return $next($args).catch(() => $next($args)); $work',
  'await Promise.all(input.children.map((child) => $next($args))); $work',
  'await Promise.race([$next($args), $next($args)]); $work',
  'await new Promise((resolve, reject) => $next($args).then(resolve, reject)); $work',
  'if (Array.isArray(input)) return input.map($next); $work',
  'await Promise.all(input.children.map($next)); $work',
  'input.children.forEach($next); $work',
  'const rest = input.children.filter($next); $work',
  'if (input.more) return input.ready.then($next, $next); $work',
  'await input.ready.catch($next); $work',
  'await input.ready.finally($next); $work',
  'await new Promise($next); $work',
  'try { $work } catch (error) { setTimeout($next, 1000); }',
  'setInterval($next.bind(null, $args), 1000); $work',
  "input.once('error', $next); $work",
  'await pRetry($next, { retries: 3 }); $work',
  'await orm.transaction($next); $work',
  "await orm('jobs').where($next).where('expires_at', '<', new Date()); $work",
  'await invoke($next); $work',
  'class Lock { constructor() { this.parent = new Lock(); this.held = $next($args); } } await new Lock().held; $work',
  'class Node { next: Node; async run() { await this.next.run(); return $next($args); } } await new Node().run(); $work',
  'const steps = { first: () => steps[input.step](), last: $next }; await steps.first(); $work',
  'if (input.more) return $next($next); $work',
  'if (input.more) return $next; $work',
];

/** Code around the `$work`, each of which starts other analyses. */
const SURROUNDINGS = [
  'try { $work } catch (error) { console.error(same(error)); }',
  'try { $work } catch (error) { if (same(error)) throw same(error); return same(null); }',
  'for (let n = 0; n < same(3); n++) { try { $work } catch (error) { if (!same(error.status)) throw error; await invoke(same(n)); } }',
  'await pRetry(async () => { $work }, same({ retries: 3 }));',
  "await orm.transaction(async (trx) => { await same(trx)('orders').insert({ id }); $work });",
  "if (await cache.set(same('lock'), id, 'PX', same(500), 'NX')) { try { $work } finally { await invoke(() => cache.del(same('lock'))); } }",
  "if (await cache.get('lock')) return; await cache.set('lock', 1); await invoke(async () => { $work }).finally(() => cache.del('lock'));",
  "channel.consume('orders', async (message) => { try { $work } finally { channel.ack(same(message)); } });",
  "channel.consume('orders', async (message) => { channel.ack(message); $work });",
  "await orm('orders').insert({ id }); channel.sendToQueue(same('orders'), input); $work",
  "new Worker('orders', async (job) => { $work });",
  "new CronJob('0 7 * * *', async () => { $work }, null, true);",
  'payments.webhooks.constructEvent(input.body, input.signature, process.env.SECRET); try { $work } catch (error) { same(error); }',
  "if (same(await orm('receipts').where({ id }).first())) return; await orm('receipts').insert({ id }); $work",
  "await Promise.all(same(await orm('orders').select()).map(async (row) => { $work }));",
  'const stop = new AbortController(); setTimeout(() => stop.abort(), 500); await fetch(same(id), same({ signal: stop.signal })); $work',
  'void invoke(async () => { $work });',
];

/** The bodies of `same(value)`, through which values pass. It is also called `other`, through an import cycle. */
const VALUE_CYCLES = [
  'return value;',
  'return Array.isArray(value) ? value.map(same) : value;',
  'return value.cause ? other(value.cause) : value;',
  'return value.status === 503 || same(value.cause) || !other(value.inner);',
  'return { ...other(value), ...same(value.defaults), next: same(value) };',
  'return value > 0 ? same(value - 1) + other(value - 2) : Date.now();',
  'return `${same(value.parent)}:${other(value)}`;',
  'let at = value; while (at.next) at = same(at.next) ?? at; return at;',
  'if (value.cause) throw same(value.cause); return [value, ...value.children.flatMap(other)];',
];

/** The bodies of `invoke(work)`, through which callbacks pass. */
const CALLBACK_CYCLES = [
  'return work();',
  'return work(work);',
  'try { return await work(); } catch (error) { return invoke(work); }',
  'return work.ready ? work() : invoke(() => invoke(work));',
  'return work().then(invoke);',
  "if (!(await cache.set('lock:work', 1, 'PX', 500, 'NX'))) return invoke(work); try { return await work(); } finally { await cache.del('lock:work'); }",
];

const IMPORTS = `import { CronJob } from 'cron';
import { Worker } from 'bullmq';
import { cache, channel, invoke, orm, payments, same } from './barrel';`;
const RETRY_IMPORT = "import pRetry from 'p-retry';";
const DEPENDENCIES = { amqplib: '0.10.5', bullmq: '5.41.0', cron: '3.5.0', ioredis: '5.4.1', knex: '3.1.0', 'p-retry': '6.2.1' };

const edges = fc.array(fc.constantFrom(...EDGES), { minLength: 1, maxLength: 3 });
const surroundings = fc.array(fc.constantFrom(...SURROUNDINGS), { maxLength: 2 });

const plans = fc.record({
  cell: fc.nat(cells.length - 1),
  isTwin: fc.boolean(),
  /** A cycle of nested functions around the hazard, with code inside and outside it. */
  bodyCycle: fc.option(edges, { freq: 3 }),
  inside: surroundings,
  outside: surroundings,
  /** A cycle of top-level functions around each call of the client. */
  callCycle: fc.option(edges, { freq: 3 }),
  isAcrossFiles: fc.boolean(),
  /** Layers of two functions that each call both of the next layer, so that 24 give 16 million paths. */
  layers: fc.constantFrom(0, 0, 3, 24),
  callers: fc.constantFrom(0, 0, 40),
  valueCycle: fc.constantFrom(...VALUE_CYCLES),
  callbackCycle: fc.constantFrom(...CALLBACK_CYCLES),
  hasCyclicValues: fc.boolean(),
  isServerless: fc.boolean(),
});

type Plan = typeof plans extends fc.Arbitrary<infer T> ? T : never;

/** Repositories, as texts by path. */
export const cyclicPrograms: fc.Arbitrary<Readonly<Record<string, string>>> = fc.noBias(plans).map(programOf);

function programOf(plan: Plan): Record<string, string> {
  const files = Object.fromEntries(filesOf(cellOf(plan), 'hazard'));
  const { dependencies } = JSON.parse(files['package.json'] ?? '{}') as { dependencies?: object };
  const host = plan.isServerless && { 'serverless-http': '3.2.0' };
  return {
    ...files,
    'package.json': JSON.stringify({ name: 'shop', private: true, dependencies: { ...DEPENDENCIES, ...dependencies, ...host } }),
    'src/barrel.ts': "export * from './shared';\nexport * from './service';\nexport { same as other } from './shared';",
    'src/shared.ts': sharedModule(plan),
  };
}

function sharedModule({ valueCycle, callbackCycle }: Plan): string {
  return `import amqp from 'amqplib';
import Redis from 'ioredis';
import knex from 'knex';
import Stripe from 'stripe';
import { other } from './barrel';
export * from './barrel';
export const cache = new Redis();
export const orm = knex({ client: 'pg' });
export const payments = new Stripe(process.env.KEY);
export const channel = await (await amqp.connect(process.env.BROKER)).createChannel();
export function same(value) { ${valueCycle} }
export async function invoke(work) { ${callbackCycle} }`;
}

function cellOf(plan: Plan): Cell {
  const cell = cells[plan.cell];
  if (cell === undefined) throw new Error(`the matrix has no cell ${plan.cell}`);
  const { twin, operations } = cell.hazard;
  const hazard = plan.isTwin ? { ...cell.hazard, ...twin, operations: { ...operations, ...twin.operations } } : cell.hazard;
  const setup = [IMPORTS, RETRY_IMPORT, hazard.setup?.replace(RETRY_IMPORT, '')].join('\n');
  const indirection = plan.callCycle === null ? cell.indirection : throughCycle(plan.callCycle, plan);
  return { ...cell, indirection, hazard: { ...hazard, setup, body: bodyOf(hazard.body, plan) } };
}

function bodyOf(original: string, { bodyCycle, inside, outside, hasCyclicValues, layers }: Plan): string {
  const work = inside.reduce(surround, hasCyclicValues ? withCyclicValues(original) : original);
  if (bodyCycle === null) return outside.reduce(surround, work);
  const functions = [...cycleOf(bodyCycle, 'visit', 'id, input', work), ...layersOf(layers, 'visit', 'id, input')];
  const declarations = functions.map(({ name, code }) => `const ${name} = async (id, input) => { ${code} };`);
  return ['', ...declarations, outside.reduce(surround, 'await visit(id, input);')].join('\n');
}

/** A closure reassigns each stored result from itself, and other values pass through `same`. */
function withCyclicValues(body: string): string {
  return body
    .replaceAll(/const (\w+) = (await \$\w+);/g, 'let $1 = ($2); invoke(async () => { $1 = await $1.reload($1); });')
    .replaceAll(/await \$\w+(?=;)|Date\.now\(\)|input\.\w+\b(?!\()/g, 'same($&)');
}

function surround(work: string, template: string): string {
  return template.replace('$work', () => `{\n${work}\n}`);
}

interface Declared {
  readonly name: string;
  readonly code: string;
}

/** `visit0` reaches `visit1`, and so on back to `visit0`, which does the work. */
function cycleOf(cycle: readonly string[], name: string, args: string, work: string): readonly Declared[] {
  return cycle.map((edge, at) => ({
    name: `${name}${at}`,
    code: surround(at === 0 ? work : '', edge.replaceAll('$next', `${name}${(at + 1) % cycle.length}`).replaceAll('$args', args)),
  }));
}

/** The functions from `visit` down to `visit0`. */
function layersOf(depth: number, name: string, args: string): readonly Declared[] {
  const callsOf = (layer: number): string =>
    layer === depth ? `return ${name}0(${args});` : `await ${name}Left${layer}(${args}); return ${name}Right${layer}(${args});`;
  const layers = Array.from({ length: depth }, (_, at) =>
    ['Left', 'Right'].map((side) => ({ name: `${name}${side}${at}`, code: callsOf(at + 1) })),
  );
  return [{ name, code: callsOf(0) }, ...layers.flat()];
}

/** Across files, the functions alternate between two that import each other. */
function throughCycle(cycle: readonly string[], { layers, callers, isAcrossFiles }: Plan): Indirection {
  function functionsOf({ name, parameters, moved }: Step): readonly Declared[] {
    const args = parameters.replace(/: [^,]+/, '');
    const others = Array.from({ length: callers }, (_, at) => ({ name: `${name}Caller${at}`, code: `return ${name}0(${args});` }));
    const all = [...cycleOf(cycle, name, args, `return await ${moved};`), ...layersOf(layers, name, args), ...others];
    return all.map((one) => ({ ...one, code: `export async function ${one.name}(${parameters}) { ${one.code} }` }));
  }
  function half(steps: readonly Step[], parity: number, otherFile: string): string {
    const functions = steps.flatMap(functionsOf);
    const isHere = (at: number): boolean => !isAcrossFiles || at % 2 === parity;
    return functions.map(({ name, code }, at) => (isHere(at) ? code : `import { ${name} } from '${otherFile}';`)).join('\n');
  }
  return {
    id: 'cycle',
    use: ({ name, args }) => `${name}(${args})`,
    declare: (steps) => half(steps, 0, './steps'),
    ...(isAcrossFiles && { elsewhere: (steps: readonly Step[]) => [IMPORTS, RETRY_IMPORT, half(steps, 1, './service')].join('\n') }),
  };
}
