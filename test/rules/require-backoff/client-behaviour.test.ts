import { expect, it } from 'vitest';
import { reported } from '../../support/reported.ts';

const INVOKE = 'const response = await lambda.send(new InvokeCommand(input)); if (response.StatusCode === 202) return response;';

it.each([
  ['nothing', INVOKE],
  ['finding', `try { ${INVOKE} } catch (error) { console.warn(error); }`],
])('gives %s for a loop around %s', async (result, attempt) => {
  const source = `import { InvokeCommand, LambdaClient } from '@aws-sdk/client-lambda'; const lambda = new LambdaClient({});
    export async function invoke(input) { for (let retries = 0; retries < 5; retries++) { ${attempt} console.warn('Failed'); } throw new Error('failed'); }`;
  expect(await reported('require-backoff', source)).toBe(result);
});
