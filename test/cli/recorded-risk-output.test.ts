import { expect, it } from 'vitest';
import { answerProject, riskFlags } from '../support/answer-project.ts';
import { fallacies } from '../support/real-cli.ts';

it('annotates a critical risk before lesser findings, and a draft after them', async () => {
  const root = answerProject({
    'fallacies.config.json': '{"rules":{"require-timeout":{"severity":"medium","maxSeverity":"medium"}}}',
  });
  await fallacies(root, 'answer', ...riskFlags('Draft'), '--severity', 'critical', '--proposed');
  await fallacies(root, 'answer', ...riskFlags('Charged twice'), '--severity', 'critical');
  const { stdout } = await fallacies(root, 'check', '--fail-on', 'high', '--show', 'risks', '--format', 'github');
  const lines = stdout.split('\n').filter((line) => line.startsWith('::'));
  expect(lines.filter((line) => line.startsWith('::warning')).map((line) => /title=fallacies\/([^:]+)/.exec(line)?.[1])).toEqual([
    'risks (critical)',
    'require-timeout (medium)',
    'require-timeout (medium)',
  ]);
  expect(lines.at(-1)).toContain('Draft');
});

it('prints the joiners of ordinary text as they are, and shows those that hide', async () => {
  const ordinary = ['می\u200Cشود', 'क्\u200Dष', '👩🏽\u200D💻', '❤\uFE0F\u200D🔥', '🏴\u{E0067}\u{E0062}\u{E0073}\u{E0063}\u{E0074}\u{E007F}'];
  const hiding = ['ad\u200Dmin', 'ب\u200C\u200Cب', 'a\u202Eb', '🏴\u{E0061}\u{E007F}'];
  const root = answerProject();
  await fallacies(root, 'answer', ...riskFlags([...ordinary, ...hiding].join(' ')));
  await fallacies(root, 'answer', '--recommendation', 'Fix R1.');
  for (const args of [['review'], ['review', '--format', 'html'], ['check', '--show', 'risks', '--format', 'compact']]) {
    const { stdout } = await fallacies(root, ...args);
    expect([...ordinary, ...hiding].filter((text) => stdout.includes(text))).toEqual(ordinary);
  }
});
