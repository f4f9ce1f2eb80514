import { expect, it } from 'vitest';
import { codeBlocks } from '../support/code-blocks.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const [source = '', ignoreComment = ''] = codeBlocks('getting-started.md', 'js');
const project = (code: string) => scratch({ 'package.json': '{}', 'src/stock.js': code });

it('prints the output that the page shows for its example', async () => {
  const { stdout } = await fallacies(project(source), '.');
  expect(stdout).toBe(codeBlocks('getting-started.md', 'text')[0]);
});

it("suppresses that finding with the page's comment", async () => {
  const { stdout } = await fallacies(project(source.replace('\n', `\n${ignoreComment}`)), '.');
  expect(stdout).toContain('no findings in 1 file; 1 suppressed');
});
