import { rmSync } from 'node:fs';
import path from 'node:path';
import { Linter } from 'eslint';
import { describe, expect, it } from 'vitest';
import plugin from '../../src/eslint/index.ts';
import { write } from '../support/git-repository.ts';
import { scratch } from '../support/scratch.ts';

const NEXT = { 'package.json': '{"dependencies":{"next":"16.0.0","react":"19.2.0"}}', 'app/page.tsx': 'export default () => <p />;' };
const API = { 'package.json': '{"dependencies":{"express":"5","axios":"1"}}' };
const CLIENT = '"use client";\nexport const B = () => <button onClick={() => fetch(`${process.env.NEXT_PUBLIC_API}/1`)} />;';
const SERVER = 'export default async function P() {\n const r = await fetch(`${process.env.CMS}/a`); return <p>{r.status}</p>; }';
const GET = 'import axios from "axios";\nexport const a = () => axios.get(`${process.env.A}/x`);';
const SETS_DEFAULT = 'import axios from "axios"; import "./a"; axios.defaults.timeout = 3000;';
const INJECTS = 'import axios from "axios"; import { A } from "./a"; new A(axios).go();';
const FOUND = ['2 fallacies/require-timeout'];
const service = (body: string): string => `export class A { constructor(private h: any) {}\n go() { ${body} } }`;

function open(files: Readonly<Record<string, string>>, ...configs: Linter.Config[]) {
  const root = scratch({ '.git/': '', ...files });
  const linter = new Linter({ cwd: root });
  const config = [plugin.configs.parser, ...configs];
  const messages = (file: string, text: string) => linter.verify(text, config, path.join(root, file));
  return {
    root,
    messages,
    lint: (file: string, text: string) => messages(file, text).map(({ line, ruleId }) => `${line} ${String(ruleId)}`),
    fix: (file: string, text: string) => linter.verifyAndFix(text, config, { filename: path.join(root, file) }),
  };
}

describe.each(['editor', 'recommended'] as const)('under configs.%s', (name) => {
  const config = plugin.configs[name];

  it.each([
    ['a new client component', NEXT, 'app/b.tsx', '', CLIENT, []],
    ['a client component that moved to the server', NEXT, 'app/d/page.tsx', CLIENT, SERVER, FOUND],
    ['a default that is set elsewhere', { ...API, 'src/main.ts': SETS_DEFAULT }, 'src/a.ts', 'export {};', GET, []],
    [
      'an injected client',
      { ...API, 'src/main.ts': INJECTS },
      'src/a.ts',
      service(''),
      service('return this.h.get(`${process.env.A}/x`);'),
      FOUND,
    ],
  ])('the keystroke after a save sees %s', (_, files, file, before, after, expected) => {
    const { root, lint } = open({ ...files, [file]: before }, config);
    lint(file, before);
    lint(file, after);
    write(root, file, after);
    expect([lint(file, `${after}\n`), lint(file, after)]).toEqual([expected, expected]);
  });

  it('a file that is opened right after the save of another sees that save', () => {
    const { root, lint } = open({ ...API, 'src/a.ts': GET, 'src/main.ts': SETS_DEFAULT }, config);
    lint('src/main.ts', SETS_DEFAULT);
    lint('src/main.ts', 'import "./a";');
    write(root, 'src/main.ts', 'import "./a";');
    expect(lint('src/a.ts', GET)).toEqual(FOUND);
  });

  it('the unsaved text decides whether it is browser code, and a file that git ignores is skipped', () => {
    const { lint } = open(
      { ...NEXT, 'app/like.tsx': '', 'app/d/page.tsx': CLIENT, 'app/old/page.tsx': CLIENT, '.gitignore': 'old/' },
      config,
    );
    expect([lint('app/like.tsx', CLIENT), lint('app/d/page.tsx', SERVER), lint('app/old/page.tsx', SERVER)]).toEqual([[], FOUND, []]);
  });
});

describe.each([
  ['half-typed settings', 'fallacies.config.json', '{"rules":{"require-timeout":'],
  ['a misspelt rule', 'fallacies.config.json', '{"rules":{"require-timeouts":"off"}}'],
  ['a conflict in the baseline', 'fallacies-baseline.json', '<<<<<<< HEAD\n{}\n=======\n{}\n>>>>>>> main\n'],
])('with %s', (_, file, broken) => {
  const text = 'debugger;\nexport const a = (url) => fetch(url);';
  const files = { [file]: broken, 'a.js': text };

  it.each(['editor', 'check', 'recommended', 'all'] as const)(
    'configs.%s gives one error until it is mended, and other rules go on',
    (name) => {
      const { root, messages, lint } = open(files, plugin.configs[name], {
        rules: { 'no-debugger': 'error', 'fallacies/hotspots': 'warn' },
      });
      expect(messages('a.js', text)).toMatchObject([
        { line: 1, severity: 2, message: expect.stringContaining(`${file}:1: `) as unknown },
        { ruleId: 'no-debugger' },
      ]);
      rmSync(path.join(root, file));
      expect(lint('a.js', text)).toEqual(['1 no-debugger', ...FOUND]);
    },
  );

  it('--fix keeps disable comments', () => {
    const disabled = `/* eslint-disable fallacies/hotspots */\n${text} // eslint-disable-line fallacies/require-timeout`;
    expect(open(files, plugin.configs.editor).fix('a.js', disabled)).toMatchObject({ output: disabled, messages: [{ severity: 2 }] });
  });

  it('a comment that disables all rules does not hide the error', () => {
    expect(open(files, plugin.configs.editor).messages('a.js', `/* eslint-disable */\n${text}`)).toMatchObject([{ severity: 2 }]);
  });
});
