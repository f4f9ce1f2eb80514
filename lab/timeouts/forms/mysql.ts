/** mysql2 on MariaDB, held as a pool, a borrowed connection and a single one. */
import { form, readWrite, type Form, type Forms, type Printed } from '../form.ts';

const READ = "return (await db.query('SELECT ? AS id', [id]))[0];";
const WRITE = "await db.query('INSERT INTO items VALUES (?)', [id]); return id;";
const DESTROY = ".catch((error) => { if (error.code === 'PROTOCOL_SEQUENCE_TIMEOUT') db.destroy(); throw error; })";

function follow(source: string, { text }: Printed): string {
  const options = /query\(\{ sql, (.*?) \}\)/.exec(text)?.[1] ?? '';
  const pooled = text.includes('`createPool`') ? source.replace('createConnection', 'createPool') : source;
  const destroys = text.includes('`destroy()`') && pooled.includes('Connection(');
  return pooled.replaceAll(/query\(('[^']+'), \[id\]\)/g, `query({ sql: $1, ${options} }, [id])${destroys ? DESTROY : ''}`);
}

const mysql = (...parts: readonly string[]): Form =>
  form('mysql', ['mysql2'], ["import mysql from 'mysql2/promise';", ...parts], { follow });
const borrow = (body: string): string => `const db = await pool.getConnection(); try { ${body} } finally { db.release(); }`;

export const mysqlForms: Forms = {
  'mysql2-pool': mysql('const db = mysql.createPool(url);', readWrite(READ, WRITE)),
  'mysql2-borrowed': mysql('const pool = mysql.createPool(url);', readWrite(borrow(READ), borrow(WRITE))),
  'mysql2-connection': { ...mysql('const db = await mysql.createConnection(url);', readWrite(READ, WRITE)), hasOneConnection: true },
};
