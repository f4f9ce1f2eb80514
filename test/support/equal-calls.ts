/** A seeded project full of equal calls, before and after one edit of each file. It knows which call is which. */
import { rmSync } from 'node:fs';
import path from 'node:path';
import { write } from './git-repository.ts';

interface Call {
  id: string;
  name: string;
  peer: string;
  isNew?: boolean;
  isFixed?: boolean;
  hasOption?: boolean;
  logs?: boolean;
}

interface File {
  stem: string;
  /** A fetch gives a finding, and a payment a hotspot. */
  kind: 'fetch' | 'payment';
  shape: (typeof SHAPES)[number];
  edit: string;
  hasEqualText: boolean;
  isWrapped?: boolean;
  calls: Call[];
}

export type PlacedCall = Call & { file: File; at: string };

const SHAPES = ['function', 'route', 'branch'] as const;
const EDITS = ['reorder', 'rename', 'move', 'fix', 'delete', 'add', 'copy', 'option', 'fix+add', 'log+add', 'option+add', 'wrap+add'];

export function equalCalls(seed: number, kinds: readonly File['kind'][]) {
  let [state, serial] = [Math.imul(seed, 2654435761), 0];
  const below = (limit: number) => Math.floor(((state = (Math.imul(state, 1664525) + 1013904223) >>> 0) / 2 ** 32) * limit);
  const pick = <T>(list: readonly T[]) => list[below(list.length)];
  const word = () => `w${below(36 ** 5).toString(36)}${serial++}`;
  const newCall = (): Call => ({ id: word(), name: word(), peer: word() });
  const insert = ({ calls }: File, peer: string) => calls.splice(below(calls.length + 1), 0, { ...newCall(), peer, isNew: true });
  const steps: Record<string, (file: File) => unknown> = {
    reorder: ({ calls }) => calls.push(calls.shift()),
    rename: ({ calls }) => (pick(calls).name = word()),
    move: (file) => (file.stem = word()),
    fix: ({ calls }) => (pick(calls).isFixed = true),
    delete: ({ calls }) => calls.splice(below(calls.length), 1),
    add: (file) => insert(file, word()),
    copy: (file) => insert(file, pick(file.calls).peer),
    option: ({ calls }) => (pick(calls).hasOption = true),
    log: ({ calls }) => (pick(calls).logs = true),
    wrap: (file) => (file.isWrapped = true),
  };
  const before = EDITS.flatMap((edit) =>
    SHAPES.map((shape): File => {
      const calls = Array.from({ length: 2 + below(2) }, newCall);
      return { stem: word(), kind: pick(kinds), shape, edit, hasEqualText: below(4) > 0, calls };
    }),
  );
  const after = structuredClone(before);
  for (const file of after) for (const step of file.edit.split('+')) steps[step](file);
  return { before, after };
}

function bodyOf({ kind, hasEqualText, isWrapped }: File, { peer, isFixed, hasOption, logs }: Call) {
  const [callee, value, option, cure] =
    kind === 'fetch'
      ? ['fetch', `'https://${peer}.acme.dev/today'`, "redirect: 'error'", 'signal: AbortSignal.timeout(5000)']
      : ['stripe.transfers.create', `{ amount: 5, destination: '${peer}' }`, "stripeAccount: 'main'", 'idempotencyKey: req.body.id'];
  const given = [hasEqualText ? 'wanted' : value, hasOption && `{ ${option} }`, isFixed && `{ ${cure} }`].filter(Boolean);
  return [
    logs && "console.log('asked', req.ip);",
    hasEqualText && `const wanted = ${value};`,
    `const reply = await ${callee}(${isWrapped ? `\n${given.join(',\n')},\n` : given.join(', ')});`,
    'res.json({ done: reply.status });',
  ]
    .filter(Boolean)
    .join('\n');
}

function sourceOf(file: File) {
  const blocks = file.calls.map((call) => {
    const [{ name }, body] = [call, bodyOf(file, call)];
    return {
      function: `async function ${name}(req, res) {\n${body}\n}\napp.post('/${name}', ${name});`,
      route: `app.post('/${name}', async (req, res) => {\n${body}\n});`,
      branch: `if (req.body.kind === '${name}') {\n${body}\n}`,
    }[file.shape];
  });
  const code = file.shape === 'branch' ? ['async function handle(req, res) {', ...blocks, `}\napp.post('/${file.edit}', handle);`] : blocks;
  return ["import { app, stripe } from './app.js';", ...code, ''].join('\n');
}

const APP = `import express from 'express';
import Stripe from 'stripe';
export const stripe = new Stripe(process.env.KEY, { timeout: 9000 });
export const app = express();
`;

/** Replaces the sources, and gives each call its `path:line`. */
export function writeCalls(root: string, files: readonly File[]): PlacedCall[] {
  rmSync(path.join(root, 'src'), { recursive: true, force: true });
  write(root, 'package.json', JSON.stringify({ scripts: { start: 'node src/main.js' }, dependencies: { express: '5', stripe: '18' } }));
  write(root, 'src/app.js', APP);
  write(root, 'src/main.js', files.map(({ stem }) => `import './${stem}.js';\n`).join(''));
  return files.flatMap((file) => {
    const [name, text] = [`src/${file.stem}.js`, sourceOf(file)];
    write(root, name, text);
    const lines = text.split('\n').flatMap((line, index) => (line.includes('await') ? index + 1 : []));
    return file.calls.map((call, index) => ({ ...call, file, at: `${name}:${lines[index]}` }));
  });
}
