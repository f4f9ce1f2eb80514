import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { DaemonKind } from './daemon.ts';
import { asUser } from './user.ts';

/** MySQL itself, from conda-forge's `mysql-server`. User `root` without a password, database `test`. */
export const mysqld: DaemonKind = {
  program: 'mysqld',
  conda: 'mysql-server',
  command: ({ program, port, folder }) => {
    const first = path.join(folder, 'first.sql');
    writeFileSync(first, 'CREATE DATABASE test;\n');
    const user = asUser('mysql', folder);
    const common = ['--no-defaults', `--datadir=${path.join(folder, 'data')}`];
    execFileSync(program, [...common, '--initialize-insecure', `--init-file=${first}`], { stdio: 'ignore', ...user });
    const args = [...common, `--port=${port}`, '--bind-address=127.0.0.1', `--socket=${path.join(folder, 'sock')}`, '--mysqlx=OFF'];
    return { program, args, ...(user && { user }) };
  },
};
