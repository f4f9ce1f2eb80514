/** Services in which many routes call one long function. Both grow, so a cost for each pair of them is quadratic. */
import type { Shape } from './shapes.ts';

const DATABASE = "import knex from 'knex';\nconst db = knex({ client: 'pg', connection: process.env.DATABASE_URL });\n";
const REQUESTS = 12;
const ROUTES_PER_CLAUSE = 8;

export function lines(count: number, make: (index: number) => string): string {
  return Array.from({ length: count }, (_, index) => make(index)).join('\n');
}

function service(shared: string, routes: number, handler: string): string {
  return `import express from 'express';
${DATABASE}${shared}
const app = express();
${lines(routes, (index) => `app.post('/route${index}', async (request, response) => {\n${handler}\n});`)}
app.listen(3000);
`;
}

/** Transactions around a function with many early exits. Its requests follow a cache miss, so every other path is searched too. */
export function sharedGuards(exits: number, routes: number): string {
  const request = (index: number): string => `fetch('https://a.test/${index}/' + code, { signal: AbortSignal.timeout(2000) })`;
  const quote = `const quotes = new Map<string, unknown>();
${lines(REQUESTS, (index) => `function rate${index}(code: string) { return ${request(index)}; }`)}
async function quote(code: string, order: any) {
  const cached = quotes.get(code);
  if (cached) return cached;
${lines(exits, (index) => `  if (order.forbids${index}(code)) return order.refuse${index}(code);`)}
${lines(REQUESTS, (index) => `  const price${index} = await rate${index}(code);`)}
  quotes.set(code, price0);
  return price0;
}`;
  const handler = `  await db.transaction(async (trx) => {
    await trx('orders').insert({ price: await quote(request.body.code, request.body.order) });
  });
  response.end();`;
  return service(quote, routes, handler);
}

function clause(index: number): string {
  if (index % 2 === 0) return `  if (filter.empty${index}) query = query.whereNull('c${index}');`;
  return `  for (const term of filter.terms${index}) {
    if (term.wanted) query = query.where('c${index}', term.text);
    else query = query.whereNot('c${index}', term.text);
  }`;
}

/** Routes that call a function which reassigns its query builder in branches and loops. */
export function sharedBuilder(clauses: number, routes: number): string {
  const search = `async function search(filter: any) {
  let query = db('books');
${lines(clauses, clause)}
  return await query;
}`;
  const handler = `  const shelf = await db('shelves').where('id', request.body.id).first();
  const books = await search({ ...request.body, shelf: shelf.id });
  response.json(books.map((book: any) => book.title));`;
  return service(search, routes, handler);
}

export const SHARED_FUNCTION_SHAPES: readonly Shape[] = [
  { id: 'shared-guards', size: 16, findings: 0, files: (size) => ({ 'index.ts': sharedGuards(size, size / 2) }) },
  {
    id: 'shared-builder',
    size: 4,
    findings: 0,
    files: (size) => ({ 'index.ts': sharedBuilder(size, size * ROUTES_PER_CLAUSE) }),
  },
];
