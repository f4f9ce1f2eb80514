import { describe, expect, it } from 'vitest';
import { messages, saying, APP } from '../../support/rules/messages.ts';

describe('a swallowed error', () => {
  it.each([
    [
      'a forgot-password route',
      "Log the error's message and code, and those of its cause.",
      `${APP} app.post('/forgot', async (req, res) => {
        try { await axios.post('https://mail.acme.dev/send', req.body); } catch (error) { SLOT }
        res.sendStatus(202); });`,
      'console.error(error.message, error.code);',
    ],
    [
      'a log transport',
      'message to `process.stderr`',
      `export class Shipper { async log(line) { try { await axios.post('https://sink.acme.dev/lines', line); } catch (error) { SLOT } } }`,
      'process.stderr.write(String(error));',
    ],
  ])('in %s is told "%s", and following it clears the finding', async (_, caution, code, advised) => {
    const handledBy = (handler: string) =>
      messages('no-swallowed-remote-error', `import axios from 'axios'; ${code.replace('SLOT', handler)}`);
    expect(await handledBy('')).toEqual(saying(caution));
    expect(await handledBy(advised)).toEqual([]);
  });
});
