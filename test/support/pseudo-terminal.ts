/** Runs a command in a real pseudo-terminal, through `script` of util-linux. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { stripVTControlCharacters } from 'node:util';
import { onTestFinished } from 'vitest';
import { GIT_ENV } from './git-repository.ts';

export const hasScript = spawnSync('script', ['--version']).status === 0;

const DOWN = '\u001b[B';
const quoted = (word: string): string => `'${word.replaceAll("'", String.raw`'\''`)}'`;

export function inTerminal(cwd: string, argv: readonly string[]) {
  const command = `stty cols 80 rows 24; exec ${argv.map(quoted).join(' ')}`;
  const child = spawn('script', ['-qefc', command, '/dev/null'], { cwd, env: { ...GIT_ENV, TERM: 'xterm' } });
  onTestFinished(() => void child.kill());
  const exited = once(child, 'close').then(([code]) => code as number);
  let output = '';
  let position = 0;
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));

  /** Waits for text, and returns what was printed from the previous match to this one. */
  async function until(text: string): Promise<string> {
    const unread = (): string => stripVTControlCharacters(output).slice(position);
    while (!unread().includes(text)) {
      const event = await Promise.race([once(child.stdout, 'data'), exited]);
      if (!Array.isArray(event)) throw new Error(`exited before printing '${text}':\n${unread()}`);
    }
    const read = unread().slice(0, unread().indexOf(text) + text.length);
    position += read.length;
    return read;
  }

  const press = (keys: string): void => void child.stdin.write(keys);

  /** Picks an option of the next menu, and returns what was printed up to its end. */
  async function choose(label: string): Promise<string> {
    const above = await until('● ');
    const menu = await until('└');
    const index = menu.split('○ ').findIndex((option) => option.startsWith(label));
    if (index === -1) throw new Error(`no option '${label}' in:\n${menu}`);
    press(`${DOWN.repeat(index)}\r`);
    await until('◇');
    return above + menu;
  }

  async function type(prompt: string, text: string): Promise<void> {
    await until(prompt);
    press(`${text}\r`);
    await until('◇');
  }

  return { until, press, choose, type, exited, output: () => output };
}
