import { mysqld } from '../daemons/mysqld.ts';
import { CRASHES, CURED, DIES, EXITS, exitsOn, LOGS, reconnecting, reconnectsOn, restartsBy, type Subject, type Suite } from './suite.ts';

const NEVER_RECONNECTS = ['use a pool', ...reconnectsOn('error')];
const OPTIONS = "{ host: '127.0.0.1', port: Number(process.env.PORT), user: 'root' }";

function subjectsOf(module: 'mysql2' | 'mysql2/promise'): readonly Subject[] {
  const hasPromises = module === 'mysql2/promise';
  const connect = `db = ${hasPromises ? 'await ' : ''}mysql.createConnection(${OPTIONS});`;
  const program = (title: string, code: string): Omit<Subject, 'expected'> => ({
    title: `${hasPromises ? 'promises' : 'callbacks'}, ${title}`,
    client: ['mysql2', '3.24.6'],
    source: `import mysql from '${module}'; export const probe = () => db${hasPromises ? '' : '.promise()'}.query('SELECT 1'); ${code}`,
  });
  return [
    { ...program('no listener', `const ${connect}`), ...(hasPromises ? DIES : CRASHES), prints: NEVER_RECONNECTS },
    { ...program('a listener that logs', `const ${connect} db${LOGS};`), ...DIES, prints: NEVER_RECONNECTS },
    { ...program('pool', `const db = mysql.createPool(${OPTIONS});`), ...CURED },
    {
      ...program('reconnect', `let db; ${reconnecting(`${connect} db${LOGS}; db.on('error', reconnect); await probe();`)}`),
      ...CURED,
    },
    { ...program('exit', `const ${connect} db${exitsOn('error')}; db${exitsOn('end')};`), ...EXITS },
  ];
}

export const mysql: Suite = {
  server: mysqld,
  steps: restartsBy('SIGTERM', 'SIGKILL'),
  subjects: [...subjectsOf('mysql2'), ...subjectsOf('mysql2/promise')],
};
