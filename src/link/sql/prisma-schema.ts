/** The fields and unique keys of a Prisma schema. */
import { schemaName, tableKey, type UniqueKey } from './migrations.ts';

/** Gives each key twice: under the names of the client, and under those of the database (`@map`). */
export function keysOfPrismaSchema(schema: string): readonly UniqueKey[] {
  return modelsOf(schema).flatMap(([model, lines]) => keysOfModel(model, lines));
}

/** The name of each field, and the rest of its line. */
export function fieldsOfPrismaModel(schema: string, table: string): readonly (readonly [string, string])[] {
  const [, lines = []] = modelsOf(schema).find(([model]) => tableKey(model) === table) ?? [];
  return lines.map((line) => [schemaName(firstWord(line)), line.replace(/^\w+\s+/, '')]);
}

function modelsOf(schema: string): readonly (readonly [name: string, lines: readonly string[]])[] {
  const [, ...models] = schema.replaceAll(/\/\/.*/g, '').split(/^[ \t]*model[ \t]+(?=\w+\s*\{)/m);
  return models.map((model) => {
    const [body = ''] = model.split(/^[ \t]*\}/m);
    const [, ...lines] = body.split(/[\r\n]/);
    return [firstWord(model), lines.map((line) => line.trim())];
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
