import { expect, it } from 'vitest';
import { judgeText } from '../../support/suggestions.ts';

function findingOn(body: string) {
  const code = `import axios from 'axios'; import https from 'node:https'; import Replicate from 'replicate';
    import zookeeper from 'node-zookeeper-client'; import { del, put } from '@vercel/blob';
    export async function act(team, done) { ${body} }`;
  return JSON.stringify(judgeText('require-timeout', code, {}).find(({ verdict }) => verdict === 'breaks') ?? expect.unreachable());
}

it.each([
  [
    'not awaited',
    "https.get('https://depot.io').on('error', console.error);",
    "https.get('https://depot.io', (reply) => done(reply)).on('error', console.error);",
  ],
  [
    'healthy transfer',
    "await axios.put('https://depot.io', Buffer.from(team));",
    "const zk = zookeeper.createClient('zk:2181'); zk.create('/flag', Buffer.from('on'), done);",
  ],
  ['For `run`', "const ai = new Replicate(); await ai.run('a/b', {});", 'const ai = new Replicate(); await ai.predictions.create({});'],
  ['600000', "await put('a', 'b', {});", "await del('a');"],
])('says "%s" only where it applies', (words, applies, lookAlike) => {
  expect(findingOn(applies)).toContain(words);
  expect(findingOn(lookAlike)).not.toContain(words);
});
