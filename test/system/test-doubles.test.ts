import { expect, it } from 'vitest';
import { reviewOf, route, server } from './support.ts';

it.each(['stub', 'fake', 'mock'])('judges a file named %s-… only if the server loads it', async (prefix) => {
  const file = { [`api/${prefix}-rates.js`]: "export const rates = () => fetch('https://rates.acme.dev');" };
  const pathsWith = async (code: string) =>
    (await reviewOf({ ...server('api', code), ...file })).findings.map(({ location }) => location.path);
  expect(await pathsWith('')).toEqual([]);
  expect(await pathsWith(`import { rates } from './${prefix}-rates.js';\n${route('/a', 'rates()')}`)).toContain(`api/${prefix}-rates.js`);
});
