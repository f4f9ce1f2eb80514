/** The unique keys of a Prisma schema. */
import { schemaName, type UniqueKey } from './migrations.ts';

/** Gives each key twice: under the names of the client, and under those of the database (`@map`). */
export function keysOfPrismaSchema(schema: string): readonly UniqueKey[] {
  const models = schema
    .replaceAll(/\/\/.*/g, '')
    .split(/^[ \t]*model[ \t]+(?=\w+\s*\{)/m)
    .slice(1);
  return models.flatMap((model) => {
    const [body = ''] = model.split(/^[ \t]*\}/m);
    return keysOfModel(
      firstWord(model),
      body
        .split(/[\r\n]/)
        .slice(1)
        .map((line) => line.trim()),
    );
  });
}

function keysOfModel(model: string, lines: readonly string[]): readonly UniqueKey[] {
  const table = mappedName(lines.find((line) => line.startsWith('@@map'))) ?? model;
  const columnOf = (field: string) => mappedName(lines.find((line) => firstWord(line) === field)) ?? field;
  return lines
    .filter((line) => /(?:\s|^@)@(?:unique|id)\b/.test(line))
    .flatMap((line) => {
      const fields = line.startsWith('@@') ? listedFields(line) : [firstWord(line)];
      if (fields.length === 0) return [];
      const traits = { isPrimary: /@id\b/.test(line), isUncertain: line.includes('where:') };
      return [
        { table: schemaName(model), columns: fields.map(schemaName), ...traits },
        { table: schemaName(table), columns: fields.map(columnOf).map(schemaName), ...traits },
      ];
    });
}

const firstWord = (text: string): string => /^\w*/.exec(text)?.[0] ?? '';

const mappedName = (line = ''): string | undefined => /@map\((?:name: ?)?"([^"]+)"/.exec(line)?.[1];

/** `[tenantId, day(sort: Desc)]`. */
function listedFields(line: string): readonly string[] {
  return (
    line
      .split('[')[1]
      ?.split(']')[0]
      ?.replaceAll(/\([^()]*\)/g, '')
      .match(/\w+/g) ?? []
  );
}
