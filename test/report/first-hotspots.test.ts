import { expect, it } from 'vitest';
import type { ReviewedHotspot } from '../../checklist/index.ts';
import { toTerminal } from '../../src/report/index.ts';
import { at } from '../support/analysis-literals.ts';
import { checkReport } from './check-report-literal.ts';

type Source = ReviewedHotspot['source'];

function hotspot(source: Source, index: number, question = `${source} ${String(index)}?`): ReviewedHotspot {
  return { rule: 'a-rule', source, question, location: at('a.ts', index + 1), items: [], fingerprint: String(index), status: 'open' };
}

const options = { colours: false, quiet: false, source: () => undefined };
const questions = (text: string) => text.match(/(?<=^ {2})[a-z-]+(?= \d\?$)/gm);
const shown = (openHotspots: readonly ReviewedHotspot[]) => questions(toTerminal(checkReport({}), { ...options, openHotspots }));
const hotspots = (...sources: readonly Source[]) => sources.map((source, index) => hotspot(source, index));

it('shows redelivered writes, payments and fan-out first', () => {
  expect(shown(hotspots('clock-key', 'lock-write', 'consumer-write', 'unknown-fanout', 'keyless-payment'))).toEqual([
    'consumer-write',
    'keyless-payment',
    'unknown-fanout',
  ]);
});

it('shows at most one of the kinds that are seldom useful, and that last', () => {
  expect(shown(hotspots('clock-order', 'clock-key', 'failure-pause', 'unused-code', 'url-timeout'))).toEqual([
    'url-timeout',
    'clock-order',
  ]);
});

it('ranks a retried write and an await in a transaction with the ordinary kinds', () => {
  const given = hotspots('failure-pause', 'transaction-await', 'retried-write', 'unknown-fanout');
  expect(shown(given)).toEqual(['unknown-fanout', 'transaction-await', 'retried-write']);
});

it('shows redelivered writes beside findings that fail the run', () => {
  const openHotspots = hotspots('retried-write', 'consumer-write', 'unknown-fanout');
  expect(questions(toTerminal(checkReport({}), { ...options, openHotspots, blocks: true }))).toEqual(['consumer-write']);
});

it('never shows one sentence twice', () => {
  const same = [0, 1, 2].map((index) => hotspot('consumer-write', index, 'same 0?'));
  expect(shown([...same, hotspot('url-timeout', 3)])).toEqual(['same', 'url-timeout']);
});

it('lists them all on request', () => {
  const all = hotspots('clock-order', 'clock-key', 'transaction-await', 'unused-code');
  expect(questions(toTerminal({ ...checkReport({}), hotspots: all }, options))).toHaveLength(4);
});
