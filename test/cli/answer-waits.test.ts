import { describe, expect, it } from 'vitest';
import { InputError } from '../../src/base/input-error.ts';
import { analyse } from '../../src/engine/analyse.ts';
import { GIT_ENV } from '../support/git-repository.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';

const FILES = {
  '.git/': '',
  'package.json': '{ "dependencies": { "express": "5.1.0" } }',
  'src/server.js': `import express from 'express';
    express().get('/due', async (req, res) => res.json(await fetch('https://billing.acme.dev/due'))).listen(3000);`,
};
const ENTRY = ['1.1', '--answer', 'yes', '--why', 'Seen.'];

/** `events` has the first word of each text that is printed, and `analysis` for each run of the engine. */
async function answer(argv: readonly string[], engine = analyse) {
  const events = [];
  const result = await runCli(['answer', ...argv, '--by', 'bo', '--no-cache'], {
    cwd: scratch(FILES),
    env: GIT_ENV,
    stdin: JSON.stringify([{ id: ENTRY[0], answer: 'yes', why: 'Seen.' }]),
    onStdout: (text) => events.push(...(/\w+/.exec(text) ?? [])),
    analyse: (...given) => (events.push('analysis'), engine(...given)),
  });
  return { ...result, events };
}

describe('an answer that the code contradicts', () => {
  it.each([[ENTRY], [['--stdin']]])('is said to be recorded before the review, which then warns: %j', async (argv) => {
    const { events, stderr } = await answer(argv);
    expect(events.slice(0, 2)).toEqual(['Recorded', 'analysis']);
    expect(stderr).toContain('It does not count.');
  });

  it('has its problem in JSON', async () => {
    const { entries } = JSON.parse((await answer([...ENTRY, '--format', 'json'])).stdout) as { entries: unknown };
    expect(entries).toEqual([{ action: 'recorded', ids: [ENTRY[0]], proposed: false, places: [], problem: expect.any(String) as string }]);
  });

  it('does not exit with 2, which means that nothing was written, if the review cannot run', async () => {
    const { code, stdout, stderr } = await answer(ENTRY, () => Promise.reject(new InputError('bad settings')));
    expect([code, stdout]).toEqual([0, `Recorded ${ENTRY[0]}.\n`]);
    expect(stderr).toMatch(/^warning: .*bad settings\n$/);
  });
});
