// Where a repository keeps its database schema.
import { heuristic } from './define.ts';

/** A folder that holds schema files, or commonly leads to one that does. */
export const SCHEMA_FOLDER = heuristic(
  /^(src|packages|libs?|db|database|sql|sqls|schemas?|models|prisma|drizzle|supabase|postgres(ql)?|mysql)$/i,
  ['db', 'prisma'],
  ['test', 'node_modules'],
);
/** All of its subfolders are read. */
export const MIGRATIONS_PATH = heuristic(/(^|[/_-])migrations?(\/|$)/i, ['db/migrations/001'], ['src/immigration']);
export const ROLLBACK_FILE = heuristic(
  /[/._-](down|rollback|revert)(\.sql$|\/)|\.undo\.|\/U\d[\d._]*__/,
  ['1.down.sql', 'sql/U2__keys.sql'],
  ['1_markdown.sql'],
);
export const SURROGATE_KEY = heuristic(/^(id|uuid|guid|uid)$/, ['id', 'uuid'], ['orderid']);

export const MODEL_FILE = heuristic(/schema|entit|model|\bdb\b/i, ['src/db.ts', 'wallet.entity.ts'], ['src/server.ts']);
