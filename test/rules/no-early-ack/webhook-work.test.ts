import { describe, expect, it } from 'vitest';
import { reported } from '../../support/reported.ts';
import { webhook } from '../../support/rules/stripe-webhook.ts';

describe('the work of a webhook', () => {
  it.each([
    ['hotspot', 'save(id); res.end();'],
    ['hotspot', 'res.end(); void save(id);'],
    ['hotspot', 'await start(id); res.end();'],
    ['hotspot', 'setImmediate(() => save(id)); res.end();'],
    ['hotspot', 'lines.forEach(async (line) => { await save(line); }); res.end();'],
    ['nothing', 'await save(id); res.end();'],
    ['nothing', 'await Promise.all(lines.map((line) => save(line))); res.end();'],
    ['nothing', 'save(id).then(() => res.end());'],
    ['nothing', 'saveAndAnswer(id, res);'],
    ['nothing', "await db('inbox').insert({ payload: lines }); save(id); res.end();"],
    ['finding', "await db('inbox').insert({ id }); save(id); res.end();"],
  ])('gives %s for %s', async (result, body) => {
    expect(await reported('no-early-ack', webhook(body))).toBe(result);
  });
});
