import { expect, it } from 'vitest';
import { itemOf, reviewOf, route, server } from './support.ts';

const PEER = 'api.tidewatch.io';
const load = `import axios from 'axios';\nconst load = (id) => axios.get('https://${PEER}/tides/' + id, { timeout: 2000 });\n`;
const opossum = (options = '') => `import Opossum from 'opossum';\nconst tides = new Opossum(load, { ${options} });\n`;
const filtered = opossum('errorFilter: (error) => error.response?.status < 500');
const cockatiel = (errors: string) => `import { circuitBreaker, handleAll, handleWhen } from 'cockatiel';
  const policy = circuitBreaker(${errors}, { halfOpenAfter: 9000 });\n`;
const own = (counts = 'true') => `class Breaker {
  misses = 0;
  isOpen() { return this.misses > 3; }
  canRequest() { return this.misses <= 3; }
  async report() { await fetch('https://api.ledgerly.io/state'); }
  check() { if (this.isOpen()) throw new Error('open'); }
  onOpen(listener) { this.listener = listener; }
  async protect(work) { this.check(); try { return await work(); } catch (error) { if (${counts}) this.misses++; throw error; } }
}\nconst gate = new Breaker();\n`;
const factory = `class Breaker { constructor(action) { this.action = action; } fire(id) { return this.action(id); } }
  function createBreaker(action) { return new Breaker(action); }\n`;
const served = (body: string) => `async function serve() { ${body} }\n${route('/tides', 'serve()')}`;
const fired = served('return tides.fire(1);');
const ping = `axios.get('https://${PEER}/ping', { timeout: 1000 })`;
const harbour = (code: string) => server('harbour', load + code, { axios: '1.7.0', opossum: '9.0.0', cockatiel: '3.2.1' });

async function seenIn(code: string) {
  const review = await reviewOf(harbour(code));
  return { review, item: itemOf(review, '2.1'), row: review.pageDependencies.find(({ name }) => name === PEER) };
}

it.each([
  ['no filter', opossum() + fired, 'tides (opossum)', 'asks'],
  ['a filter and a bare probe', filtered + fired + route('/health', ping), 'tides (opossum)', 'passes'],
  ['a bare call', filtered + fired + route('/other', ping.replace('ping', 'ports')), 'tides (opossum) on 1 of 2 calls', 'open'],
  ['a probe from another route', filtered + fired + route('/other', ping.replace('ping', 'health')), 'tides (opossum)', 'passes'],
  ['a bypass', filtered + fired + route('/other', 'load(2)'), 'tides (opossum) on some paths', 'open'],
  [
    'a factory',
    `import Opossum from 'opossum'; const make = (fn) => new Opossum(fn); const tides = make(load);${fired}`,
    'tides (opossum)',
    'asks',
  ],
  ['handleAll', cockatiel('handleAll') + served('return policy.execute(() => load(1));'), 'policy (Cockatiel)', 'asks'],
  [
    'a wrapper around it',
    `${cockatiel('handleWhen((e) => e.status !== 404)')}
    const read = (url) => policy.execute(() => axios.get(url, { timeout: 900 }));
    ${served(`return read('https://${PEER}/a');`)}${route('/health', 'load(1)')}`,
    'policy (Cockatiel)',
    'passes',
  ],
  ['its own class', own() + served('return gate.protect(() => load(1));'), 'gate', 'asks'],
  ['its own filter', own('error.status >= 500') + served('return gate.protect(load);'), 'gate', 'open'],
  ['a helper', `${own()}const safely = (task) => gate.protect(() => task());${served('return safely(() => load(1));')}`, 'safely', 'asks'],
  ['a local callback', own() + served('const task = () => load(1); return gate.protect(task);'), 'gate', 'asks'],
  [
    'a callback also run bare',
    own() + served('const task = () => load(1); await gate.protect(task); await task();'),
    'gate on some paths',
    'asks',
  ],
  ['its own factory', `${factory}const tides = createBreaker(load);${fired}`, 'tides', 'asks'],
  ['a property', `${factory}app.tides = createBreaker(load);${served('return app.tides.fire(1);')}`, 'tides', 'asks'],
  ['a kept result', own() + served('const tide = gate.protect(load); return tide;'), 'gate', 'asks'],
  ['an early return', own() + served('if (gate.isOpen()) return; await load(1);'), 'gate', 'asks'],
  ['a negated test', own() + served('if (!gate.canRequest()) throw new Error(); await load(1);'), 'gate', 'asks'],
  ['a branch', own() + served('if (gate.canRequest()) await load(1);'), 'gate', 'asks'],
  ['a check that throws', own() + served('gate.check(); await load(1);'), 'gate', 'asks'],
  [
    'plain state',
    `const tideBreaker = { state: 'CLOSED' };${served("if (tideBreaker.state === 'OPEN') return; await load(1);")}`,
    'tideBreaker',
    'asks',
  ],
])('names a breaker with %s', async (_, code, name, outcome) => {
  const { review, item, row } = await seenIn(code);
  expect(row?.breaker).toBe(`circuit breaker ${name}`);
  expect(item.evidence.map(({ note }) => note).join()).toContain(`${PEER} with circuit breaker ${name}.`);
  expect(item.verdict).toBe(outcome === 'passes' ? 'pass' : 'partial');
  expect(review.pageQuestions.some(({ id }) => id === 'breakers')).toBe(outcome === 'asks');
});

it.each([
  ['a fallback', own() + served('if (gate.isOpen()) return load(1);'), 'partial'],
  ['a test that only logs', own() + served("if (gate.isOpen()) console.log('open'); await load(1);"), 'partial'],
  ['a disabled breaker', opossum('enabled: false') + fired, 'fail'],
  [
    'a validator',
    `function validateBreaker(part) { if (!part) throw new Error(); }${served('validateBreaker(app); await load(1);')}`,
    'partial',
  ],
  ['a listener', own() + served('gate.onOpen(() => load(1));'), 'partial'],
  ['a lost breaker', cockatiel('handleAll') + served('return globalThis.regions.pop().guard.execute(() => load(1));'), 'partial'],
  ['another wrapper', `const tieBreaker = (work) => work();${served('return tieBreaker(() => load(1));')}`, 'fail'],
])('names none for %s', async (_, code, verdict) => {
  const { item, row } = await seenIn(code);
  expect([row?.name, row?.breaker, item.verdict]).toEqual([PEER, undefined, verdict]);
});

it("covers neither the breaker's own calls nor those after its last report", async () => {
  const { review } = await seenIn(
    own() + served("gate.check(); await gate.report(); await load(1); await gate.report(); await fetch('https://api.berthbook.io');"),
  );
  expect(review.pageDependencies.filter(({ breaker }) => breaker).map(({ name }) => name)).toEqual([PEER]);
});

it.each([
  ['if (gate.isOpen()) return; note(); await load(1);', 1],
  ['await gate.protect(() => { note(); return load(1); });', 1],
  ['await gate.protect(async () => { await note(); return load(1); });', 2],
  ['gate.protect(note); await gate.protect(load);', 2],
])('covers only calls whose outcome it can learn in %s', async (body, peers) => {
  const { review, row } = await seenIn(`${own()}async function note() { await fetch('https://api.berthbook.io'); }${served(body)}`);
  expect(row?.breaker).toBe('circuit breaker gate');
  expect(review.pageDependencies.filter(({ breaker }) => breaker)).toHaveLength(peers);
});

it('lends no breaker to another service that shares the call', async () => {
  const shared = "import { load } from '../shared/load.js';";
  const { serviceDependencies } = await reviewOf({
    'package.json': '{ "dependencies": { "axios": "1.7.0" } }',
    'shared/load.js': `${load}export { load };`,
    ...server('harbour', shared + filtered + fired, { opossum: '9.0.0' }),
    ...server('kiosk', shared + served('await load(1);')),
  });
  expect(serviceDependencies.map(({ service, breaker }) => `${service} ${breaker}`)).toEqual(['harbour code', 'kiosk none']);
});

it('says which service has no breaker', async () => {
  const { pageNotes } = await reviewOf({ ...harbour(filtered + fired), ...server('kiosk', load + served('await load(1);')) });
  expect(pageNotes.map(({ text }) => text).join()).toContain('No circuit breaker was recognised in the code of kiosk.');
});

it.each([
  [9000, '2 s (the request), 9 s (per call)'],
  [1000, '1 s (per call)'],
])('shows the shorter timeout under %i ms', async (ms, text) => {
  expect((await seenIn(opossum(`timeout: ${ms}`) + fired)).row?.timeout).toBe(text);
});

it.each([
  ['relay(res);', 1],
  ['if (!req.query.id) return res.end(); relay(res);', 1],
  ['relay(res); res.end();', 0],
  ['res.end(); relay(res);', 0],
  ['relay(res); next();', 0],
  ["audit(res); res.render('home');", 0],
  ['pass(res);', 1],
  ['guard(res, next);', 1],
])('sees whether a route waits in %s', async (body, waiting) => {
  const { row } = await seenIn(`async function relay(res) { res.json(await load(1)); }
    const pass = (res) => relay(res);
    async function guard(res, next) { await load(1); next(); }
    async function audit(res) { res.on('close', console.log); await load(res.statusCode); }
    app.get('/a', (req, res, next) => { ${body} });`);
  expect(row?.awaitedBy).toHaveLength(waiting);
});
