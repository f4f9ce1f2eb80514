import { expect, it } from 'vitest';
import type { Contestant } from '../../../bench/speed/contestants.ts';
import { measure, OverTime, type Measurement } from '../../../bench/speed/measure.ts';
import { panelHead, panelRow } from '../../../bench/speed/panel-table.ts';
import { main } from '../../../bench/speed/panel.ts';
import { scratch } from '../../support/scratch.ts';

const took = (cpuSeconds: number): Measurement => ({ cpuSeconds, seconds: 99, megabytes: cpuSeconds * 100, files: 1200 });

it('compares CPU time with the parse and with the base', () => {
  const row = panelRow('acme/shop', '0123456789', [took(4), took(10), took(20)]);
  expect(row).toBe('| acme/shop | `01234567` | 1,200 | 4.0 s | 10.0 s | 1,000 MB | 2.5 | 20.0 s | 2,000 MB | 0.50 |');
  for (const line of panelHead(true).split('\n')) expect(line.split('|')).toHaveLength(row.split('|').length);
});

it('gives no ratio for a run that did not end', () => {
  expect(panelRow('acme/shop', '0123456789', [took(4), 'failed'])).toBe('| acme/shop | `01234567` | 1,200 | 4.0 s | failed |  |  |');
});

it('stops a process that never ends', async () => {
  const folder = scratch();
  const args = ['-e', 'setInterval(() => {}, 1000)'];
  const endless: Contestant = { id: 'check', title: 'endless', args, accepted: [0], cache: folder, counts: false };
  await expect(measure(endless, folder, folder, 0.1)).rejects.toThrow(OverTime);
});

it.each([
  ['--only shop', '--only does not know shop'],
  ['--cap 0', '--cap is a whole number'],
  ['--only dub', 'clone https://github.com/dubinc/dub into'],
])('refuses %s in an empty folder', async (flags, message) => {
  await expect(main([scratch(), ...flags.split(' ')])).rejects.toThrow(message);
});
