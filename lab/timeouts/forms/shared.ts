/** The wrappers and instances that `explain` prints, with and without a signal of the caller. */
import { form, readWrite, work, type Form, type Forms } from '../form.ts';
import type { PackageName } from '../packages.ts';

/** `plain` gives the library the name that the printed module exports. */
function shared(name: string, packages: readonly PackageName[], plain: string, send: (options: string) => string): Forms {
  const cancel = `const caller = new AbortController(); setTimeout(() => caller.abort(), T / 10); const mine = id; id = 'flow/';
    const ended = ${send('signal: caller.signal')}.then(() => 'not cancelled', () => mine);
    return await Promise.race([ended, sleep(T * 0.9, 'not cancelled')]);`;
  const using = (calls: string, more: Partial<Form> = {}): Form =>
    form('http', packages, [plain, calls], { explained: name, collectsGarbage: true, ...more });
  const title = `${packages[0] ?? name}-shared`;
  return {
    [title]: using(readWrite(`return await ${send('')};`, `return await ${send("method: 'POST'")};`), { endsTrickle: true }),
    [`${title}: own signal`]: using(`${readWrite(`return await ${send('signal: new AbortController().signal')};`)}\n${work(cancel)}`, {
      trials: ['silent', 'work'],
    }),
  };
}

const viaFetch = (options: string): string => `fetchWithTimeout(url + '/' + id, { ${options} }).then((reply) => reply.text())`;
const viaInstance = (options: string): string => `http(url + '/' + id, { ${options} }).then((reply) => reply.data ?? reply.body)`;

export const sharedForms: Forms = {
  ...shared('fetch', [], 'const fetchWithTimeout = fetch;', viaFetch),
  ...shared('node-fetch', ['node-fetch'], "import fetchWithTimeout from 'node-fetch';", viaFetch),
  ...shared('node-fetch', ['node-fetch-2'], "import fetchWithTimeout from 'node-fetch';", viaFetch),
  ...shared('axios', ['axios'], "import http from 'axios';", viaInstance),
  ...shared('got', ['got'], "import http from 'got';", viaInstance),
};
