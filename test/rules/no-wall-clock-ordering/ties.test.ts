/** fixtures/cases/ties has the plain forms. Each row here is a tie beside a look-alike. */
import { expect, it } from 'vitest';
import { runCase } from '../../support/run-case.ts';

const row = (more = '', chat = 'chatId') => `{ chatId: ${chat}, role: input.role, ${more} }`;
const insert = (rows: string, db = 'db') => `await ${db}.insert(messages).values(${rows});`;
const pair = (first = '', second = first) => insert(`[${row(first)}, ${row(second)}]`);
const mapped = (more = '', chat = 'chatId') => insert(`input.list.map((m, i) => (${row(more, chat)}))`);
const inTransaction = (body: string) => `await db.transaction(async (tx) => { ${body} });`;
const ONE = insert(row(), 'tx');
const query = (order = '', columns = '', where = 'eq(messages.chatId, id)') =>
  `db.select(${columns}).from(messages).where(${where}).orderBy(desc(messages.createdAt), ${order})`;
const joined = (table: string) => `db.select().from(chats).leftJoin(messages, eq(chats.id, messages.chatId)).orderBy(${table}.createdAt)`;
const joinedInSql = (alias: string) =>
  `pool.query('SELECT * FROM chats c JOIN messages m ON m.chat_id = c.id ORDER BY ${alias}.created_at')`;
const related = (more = '') => `db.query.chats.findFirst({ with: { messages: { orderBy: (m, { asc }) => [asc(m.createdAt), ${more}] } } })`;
const migrated = (time: string) => `create table messages (created_at timestamptz default now());
  alter table messages alter column created_at set default ${time}; alter table messages alter column created_at set not null;`;
const viaHelper = (body: string, list: string) => `async function store(list) { ${insert(body)} } await store(${list});`;
const inSql = (time: string) =>
  `await pool.query("INSERT INTO messages (chat_id, role, created_at) VALUES ($1, 'user', now()), ($1, 'bot', ${time})", [chatId]);`;
const entity = (options: string) => `import { CreateDateColumn, Entity, Repository } from 'typeorm';
  @Entity() class Turn { @CreateDateColumn(${options}) createdAt: Date; }
  export class History {
    constructor(private turnRepository: Repository<Turn>) {}
    async add(chatId, input) { await this.turnRepository.save([this.turnRepository.create(${row()}), ${row()}]); }
    load(chatId) { return this.turnRepository.find({ where: { chatId }, order: { createdAt: 'DESC' } }); }
  }`;

async function findingsOf({
  write = pair(),
  read = query(),
  time = '.defaultNow()',
  sql = '',
  driver = 'node-postgres',
  table = 'messages',
  other = '',
}) {
  const code = `import { drizzle } from 'drizzle-orm/${driver}'; import { and, desc, eq, ne } from 'drizzle-orm';
    import { pgTable, serial, timestamp, uuid } from 'drizzle-orm/pg-core'; import { v4, v7 } from 'uuid'; import { Pool } from 'pg';
    const db = drizzle(process.env.URL), pool = new Pool();
    const chats = pgTable('chats', { id: uuid() });
    const messages = pgTable('messages', { id: uuid().defaultRandom(), seq: serial(), createdAt: timestamp()${time} });
    export async function save(chatId, input) { const now = new Date(); ${write} }
    export async function load(id) { return ${read}; }`;
  const files = new Map([
    ['package.json', JSON.stringify({ dependencies: { 'drizzle-orm': '0.44.0' } })],
    ['src/chat.ts', code.replaceAll('messages', table)],
    ['src/other.ts', other],
    ['migrations/1.sql', sql],
  ]);
  const { findings } = await runCase({ rule: 'no-wall-clock-ordering', files, marks: [] });
  return findings.map(({ messageId, severity, related }) => [messageId, severity, related.map(({ location }) => location.start.line)]);
}

it.each([
  ['members of a chat', 'table', 'chatHistory', 'chatMembers'],
  ["a user's chats", 'table', 'userChatHistory', 'usersToChats'],
  ['the last of a list', 'write', ...[-2, -1].map((start) => mapped().replace('.map', `.slice(${start}).map`))],
  [
    'a time set later',
    'write',
    ...['seenAt', 'createdAt'].map(
      (key) => `const rows = [${row()}, ${row()}]; rows.forEach((r, i) => { r.${key} = new Date(+now + i); }); ${insert('rows')}`,
    ),
  ],
  [
    'a streamed answer',
    'write',
    ...['for', 'for await'].map(
      (loop) => `${loop} (const part of input.parts) input.send(part); ${pair('createdAt: now', 'createdAt: new Date()')}`,
    ),
  ],
  ['a time with its chat', 'read', ...['text', 'chatId'].map((key) => query('', `{ at: messages.createdAt, ${key}: messages.${key} }`))],
  ['a use of the time alone', 'read', ...['text', 'createdAt'].map((key) => `(await ${query()})[0]?.${key}`)],
  [
    'a sort in a caller',
    'other',
    ...['createdAt', 'seq'].map(
      (key) => `import { load } from './chat'; export const show = async (id) => (await load(id)).sort((a, b) => a.${key} - b.${key});`,
    ),
  ],
  ['an unread comparator', 'read', ...['map', 'sort'].map((name) => `(await ${query()}).${name}(unknown)`)],
  [
    'a sort of the wrapped rows',
    'other',
    ...['past', 'messages'].map(
      (key) =>
        `import { load } from './chat'; const rank = (all) => all.messages.sort(unknown); export const show = async (id, more) => rank({ ...more, ${key}: await load(id) });`,
    ),
  ],
  ['sortBy', 'read', ...['map', 'sortBy'].map((name) => `_.${name}(await ${query()}, 'seq')`)],
  ['a history', 'table', 'turns', 'roleHistory'],
  ['no speaker', 'write', pair(), pair().replaceAll('role', 'kind')],
  ['a broadcast', 'write', mapped(), mapped('', 'm.chatId')],
  ['a broadcast by index', 'write', mapped('', 'input.id'), mapped('', 'input.ids[i]')],
  ['a spread', 'write', mapped('...{ text: m.text }'), mapped('...m')],
  ['now + i', 'write', mapped('createdAt: new Date()'), mapped('createdAt: new Date(Date.now() + i)')],
  ['a kept time', 'write', mapped('createdAt: now'), mapped('createdAt: m.at ?? now')],
  [
    'a moved date',
    'write',
    pair('createdAt: now'),
    `const next = new Date(now); next.setSeconds(61); ${pair('createdAt: now', 'createdAt: next')}`,
  ],
  ['a wait', 'write', pair('createdAt: new Date()'), pair('text: await input.ask(), createdAt: new Date()')],
  ['an interval', 'write', inSql('now()'), inSql("now() + interval '1 ms'")],
  ['one passed row', 'write', viaHelper('list.filter(Boolean)', `[${row()}, ${row()}]`), viaHelper('list', `[${row()}]`)],
  ['one mapped row', 'write', ...['[...input]', '[input]'].map((list) => viaHelper(`list.map(() => (${row()}))`, list))],
  [
    'either row',
    'write',
    ...['', 'else'].map((word) => `const rows = []; if (input.a) rows.push(${row()}); ${word} rows.push(${row()}); ${insert('rows')}`),
  ],
  ['the end of a stream', 'write', ...['onImport', 'onFinish'].map((name) => `input.run({ ${name}: async (input) => { ${mapped()} } });`)],
  ['either insert', 'write', inTransaction(ONE + ONE + ONE), inTransaction(`if (input.a) ${ONE} else ${ONE}`)],
  ['a transaction each', 'write', inTransaction(`for (const m of input.list) ${ONE}`), `for (const m of input.list) ${inTransaction(ONE)}`],
  ['a reading each', 'write', ...['now', 'new Date()'].map((time) => inTransaction(insert(row(`createdAt: ${time}`), 'tx').repeat(2)))],
  ['an unknown default', 'time', '.$defaultFn(() => new Date())', ''],
  ['clock_timestamp()', 'sql', migrated('current_timestamp'), migrated('clock_timestamp()')],
  ['a counter', 'read', query('desc(messages.id)'), query('desc(messages.seq)')],
  ['only the time', 'read', query('', '{ at: messages.createdAt, text: messages.text }'), query('', '{ at: messages.createdAt }')],
  [
    'one speaker',
    'read',
    ...["ne(messages.role, 'system')", "eq(messages.role, 'user')"].map((test) => query('', '', `and(eq(messages.chatId, id), ${test})`)),
  ],
  ['a later sort', 'read', ...['createdAt', 'seq'].map((key) => `[...(await ${query()})].sort((a, b) => a.${key} - b.${key})`)],
  ["the chat's time", 'read', joined('messages'), joined('chats')],
  ["the chat's time in SQL", 'read', joinedInSql('m'), joinedInSql('c')],
  ['a relation with a counter', 'read', related(), related('m.seq')],
])('is quiet on %s', async (_, part, tied, sound) => {
  expect(await findingsOf({ [part]: tied })).toEqual([['tie', 'medium', [7]]]);
  expect(await findingsOf({ [part]: sound })).toEqual([]);
});

it.each([
  ['a transaction of MySQL', { write: inTransaction(ONE + ONE) }, { driver: 'mysql2' }],
  ["the client's default in a transaction", { write: inTransaction(ONE + ONE) }, { time: '.$defaultFn(() => new Date())' }],
  [
    'a hidden prompt',
    { read: query('', '', "and(eq(messages.chatId, id), ne(messages.role, 'system'))") },
    { write: pair().replace('input.role', "'system'") },
  ],
  [
    'a copy into several branches',
    { write: mapped('branchId: input.branch', 'm.chatId'), read: query('', '', 'eq(messages.branchId, id)') },
    { write: mapped('branchId: m.branch', 'm.chatId') },
  ],
  ["an entity's own default", { write: '', other: entity('') }, { other: entity("{ default: () => 'clock_timestamp()' }") }],
  ['an ordered id', { write: pair('id: v4()'), read: query('desc(messages.id)') }, { write: pair('id: v7()') }],
])('is quiet on %s', async (_, tied, change) => {
  expect(await findingsOf(tied)).toHaveLength(1);
  expect(await findingsOf({ ...tied, ...change })).toEqual([]);
});
