/** The opening handshake of a WebSocket. */
import { form, mend, work, wrongCure, type Forms } from '../form.ts';

const handshake = form(
  'websocket',
  ['ws'],
  [
    `import WebSocket from 'ws';
    function hold(id, ms) {
      return new Promise((resolve, reject) => {
        const socket = new WebSocket(url + '/' + id, { /*OPT*/ });
        /*LISTENER*/
        socket.on('open', async () => {
          await sleep(ms);
          resolve(socket.readyState === WebSocket.OPEN ? id : 'closed');
          socket.terminate();
        });
      });
    }
    export async function read(id) { return await hold(id, 0); }`,
    work('return await hold(id, 3 * T);'),
  ],
  {
    trials: ['silent', 'pause', 'coldStart', 'idle', 'burst', 'work'],
    follow: mend(/`error` event.*reject/, '/*LISTENER*/', "socket.on('error', reject);"),
  },
);

const LIMIT = 'handshakeTimeout: 5000';

export const socketForms: Forms = {
  'ws-handshake': handshake,
  'ws-handshake: no error listener': {
    ...handshake,
    trials: ['coldStart'],
    wrong: { source: handshake.source.replace('/*OPT*/', LIMIT), harms: 'survival' },
  },
  'ws-handshake: no rejection': wrongCure(
    { ...handshake, source: handshake.source.replace('/*LISTENER*/', "socket.on('error', () => {});") },
    LIMIT,
    'silent',
  ),
};
