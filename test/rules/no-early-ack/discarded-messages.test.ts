import { expect, it } from 'vitest';
import { reported } from '../../support/reported.ts';

const CHANNEL = "import type { Channel } from 'amqplib'; import axios from 'axios';";
const DISCARD = 'channel.nack(message, false, false);';

it.each([
  ['hotspot', DISCARD, ''],
  ['hotspot', 'channel.reject(message, false);', ''],
  ['hotspot', DISCARD, "channel.assertQueue('slips', { deadLetterExchange: 'parked' })"],
  ['nothing', DISCARD, "channel.assertQueue('labels', { deadLetterExchange: 'parked' })"],
  ['nothing', DISCARD, "channel.assertQueue(name, { arguments: { 'x-dead-letter-exchange': 'parked' } })"],
  ['nothing', 'channel.nack(message);', ''],
  ['nothing', `channel.sendToQueue('failed', message.content); ${DISCARD}`, ''],
])('gives %s for %s %s', async (result, onFailure, declaration) => {
  const source = `${CHANNEL}
    export const listen = (channel: Channel) => channel.consume('labels', async (message) => {
      if (message.content.length === 0) return channel.nack(message, false, false);
      try { await axios.put('https://print.acme.dev/label', message.content); channel.ack(message); }
      catch (error) { ${onFailure} }
    });`;
  const files = {
    'package.json': '{ "dependencies": { "amqplib": "0.10.9" } }',
    'src/queues.ts': `${CHANNEL} export function declare(channel: Channel, name: string) { ${declaration} }`,
  };
  expect(await reported('no-early-ack', source, files)).toBe(result);
});
