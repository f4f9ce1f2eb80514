import { expect, it } from 'vitest';
import { findingsOf } from '../../support/run-case.ts';

const reported = (code, rules = ['require-timeout']) => findingsOf(new Map([['hooks.js', code]]), { rules });

it.each([
  "export function pass({ incoming }) { incoming.headers.set('x-site', 'shop'); return fetch(incoming); }",
  'export const pass = ({ request }) => fetch(request);',
  'export const pass = (event) => fetch(event.request);',
  "export const pass = ({ request }) => fetch(new Request(request, { redirect: 'manual' }));",
])("gives no edit that would replace a Request's signal: %s", async (code) => {
  const [finding] = await reported(code);
  expect(finding.fix).toMatch(/`AbortSignal\.any` that combines the Request's own signal/);
  expect(finding.unsafeSuggestion).toBeUndefined();
});

it.each([
  "export const load = () => fetch(new Request('https://news.example.com'));",
  'export const load = (id) => { const request = `https://news.example.com/${id}`; return fetch(request); };',
  'export const load = ({ request }) => fetch(request.url);',
])('keeps the edit where no signal can be lost: %s', async (code) => {
  expect((await reported(code))[0].unsafeSuggestion.title).toContain('AbortSignal.timeout');
});

it("moves no ignored timeout into a signal that would replace the Request's", async () => {
  const [finding] = await reported('export const pass = ({ request }) => fetch(request, { timeout: 4000 });', ['no-ineffective-timeout']);
  expect([finding.fix.includes('4000 ms'), finding.unsafeSuggestion]).toEqual([true, undefined]);
});

it('accepts the advised combination', async () => {
  const cured = `export async function pass({ request }) {
    const controller = new AbortController();
    const timer = setTimeout(() => controller.abort(), 5000);
    try { return await (await fetch(request, { signal: AbortSignal.any([request.signal, controller.signal]) })).json(); } finally { clearTimeout(timer); }
  }`;
  expect(await reported(cured)).toEqual([]);
});
