/** Whether an attribute is part of the primary key of a DynamoDB item, so that two items with equal values replace each other. */
import { ITEM_KEY, ITEM_KEY_OPTION, ITEM_OPTION, TABLE_OPTION } from '../../../link/heuristics/index.ts';
import { argumentId, isSameSyntax, literalProperties, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { filesMentioning, ownProperty, stringOf, unitsOf, type Program } from '../../../link/values/index.ts';
import { entropyOf } from '../../../models/clock/index.ts';
import { resourcesAround } from '../../../models/entries/index.ts';
import { literalFieldsIn, type Property } from '../code/fields.ts';

/**
 * Matches `sk` in `put({ TableName, Item: { pk, sk } })`, unless another part of the key is random.
 * The key's attributes are taken from the file's `Key: { … }` options for the same table, or else from their conventional names.
 */
export function isPrimaryKeyOfItem(program: Program, unit: FileUnit, attribute: string, item: ValueId): boolean {
  const put = literalFieldsIn(unit).find(({ key, value }) => ITEM_OPTION.test(key) && withoutMarshalling(unit, value) === item);
  if (put === undefined) return false;
  const keyAttributes = keyAttributesOf(unit, tableOf(unit, put.container));
  const isKeyPart = (name: string): boolean => (keyAttributes.length > 0 ? keyAttributes.includes(name) : ITEM_KEY.test(name));
  const otherKeyParts = literalProperties(unit, item).filter(({ key }) => key !== attribute && isKeyPart(key));
  return isKeyPart(attribute) && !otherKeyParts.some((part) => isRandom(program, unit, part));
}

function isRandom(program: Program, unit: FileUnit, { value }: Property): boolean {
  return entropyOf(program, unit, withoutType(unit, value)) === 'enough';
}

/** Returns `id` for `{ S: id }`. */
function withoutType(unit: FileUnit, value: ValueId): ValueId {
  return literalProperties(unit, value)[0]?.value ?? value;
}

/** The key attributes of the items that the file puts, by a template or by any file's `Key: { … }`, unless one of them is random. */
export function declaredItemKeysIn(program: Program, unit: FileUnit): readonly Property[] {
  return literalFieldsIn(unit).flatMap(({ key, value, container }) => {
    const table = ITEM_OPTION.test(key) ? tableOf(unit, container) : undefined;
    if (table === undefined) return [];
    const item = literalProperties(unit, withoutMarshalling(unit, value));
    const declared = [
      ...keysInTemplates(program, unit.path, stringOf(program, { unit, id: table })),
      ...unitsOf(program, filesMentioning(program, 'TableName')).flatMap(
        (other) => keysUsedIn(program, other).get(nameOfTable(program, unit, table) ?? '') ?? [],
      ),
    ];
    const names = declared.find((one) => one.length > 0 && one.every((name) => item.some((attribute) => attribute.key === name))) ?? [];
    const parts = item.filter((attribute) => names.includes(attribute.key));
    return parts.some((part) => isRandom(program, unit, part))
      ? []
      : parts.map((part) => ({ key: part.key, value: withoutType(unit, part.value) }));
  });
}

/** The `KeySchema` of each table that is not known to have another name. */
function keysInTemplates(program: Program, path: string, table: string | undefined): readonly (readonly string[])[] {
  return resourcesAround(program, path, 'AWS::DynamoDB::Table').flatMap((properties) => {
    const name = ownProperty(properties, 'TableName');
    const schema = ownProperty(properties, 'KeySchema');
    const isOther = table !== undefined && typeof name === 'string' && !name.includes('${') && name !== table;
    return isOther || !Array.isArray(schema) ? [] : [schema.map((part) => String(ownProperty(part, 'AttributeName')))];
  });
}

const keysUsedIn = defineQuery((program: Program, unit: FileUnit): ReadonlyMap<string, readonly (readonly string[])[]> => {
  const keys = new Map<string, readonly (readonly string[])[]>();
  for (const { key, value, container } of literalFieldsIn(unit)) {
    const table = ITEM_KEY_OPTION.test(key) ? nameOfTable(program, unit, tableOf(unit, container)) : undefined;
    if (table !== undefined) keys.set(table, [literalProperties(unit, withoutMarshalling(unit, value)).map((part) => part.key)]);
  }
  return keys;
});

/** The table's name, or else that of the setting that holds it. */
function nameOfTable(program: Program, unit: FileUnit, id: ValueId | undefined): string | undefined {
  return id === undefined ? undefined : (stringOf(program, { unit, id }) ?? unit.identifier(id));
}

function keyAttributesOf(unit: FileUnit, table: ValueId | undefined): readonly string[] {
  return literalFieldsIn(unit)
    .filter(({ key, container }) => ITEM_KEY_OPTION.test(key) && isSameSyntax(unit, tableOf(unit, container), table))
    .flatMap(({ value }) => literalProperties(unit, withoutMarshalling(unit, value)))
    .map(({ key }) => key);
}

function tableOf(unit: FileUnit, request: ValueId): ValueId | undefined {
  return literalProperties(unit, request).find(({ key }) => TABLE_OPTION.test(key))?.value;
}

/** Returns `item` for `marshall(item)`. */
function withoutMarshalling(unit: FileUnit, id: ValueId): ValueId {
  return argumentId(unit.callOf(id), 0) ?? id;
}
