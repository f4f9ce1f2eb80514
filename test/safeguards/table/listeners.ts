import type { Safeguard } from '../safeguard.ts';

const rule = 'require-error-listener';

export const listeners: readonly Safeguard[] = [
  {
    rule,
    reason: 'its errors have a listener',
    code: `import { Pool } from 'pg';
      export const pool = new Pool();
      pool.on('error', (error) => { console.error(error.message); });`,
    twins: [
      { fault: 'another key', replace: { "'error'": "'remove'" }, verdict: 'breaks' },
      { fault: 'only on some paths', replace: { '.on(': '.once(' }, verdict: 'breaks' },
      { fault: 'ineffective value', replace: { 'console.error(error.message)': 'throw error' }, verdict: 'breaks' },
      { fault: 'unresolved', replace: { "'error'": 'process.env.EVENT' }, verdict: 'unknown' },
    ],
  },
  {
    rule,
    reason: 'the process exits when the connection is lost',
    code: `import { Client } from 'pg';
      export const client = new Client();
      client.on('error', (error) => { process.exit(1); });
      await client.connect();`,
    twins: [
      { fault: 'ineffective value', replace: { 'process.exit(1)': 'console.error(error.message)' }, verdict: 'breaks' },
      { fault: 'only on some paths', replace: { 'process.exit': 'if (error.fatal) process.exit' }, verdict: 'unknown' },
    ],
  },
];
