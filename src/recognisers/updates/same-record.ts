/** Whether a write goes to the row or key that was read. */
import { tokenise } from '../../link/heuristics/index.ts';
import { isSameSyntax } from '../../link/ir/index.ts';
import { bindingNameOf, type CallRef, type Program, type Ref } from '../../link/values/index.ts';
import {
  isMemberPart,
  keyText,
  mayBeSameStore,
  namesTableOf,
  normaliseColumnName,
  receiverName,
  recordKeysOf,
  selectorsOf,
  storedRecord,
  type Access,
} from '../../models/side-effects/index.ts';
import { originsOf, type Origin } from './origins.ts';
import { keyAndValueOf, keyFactsOf } from './versioned-keys.ts';
import type { FieldWrite } from './writes.ts';

/**
 * Undefined if the two select their record in ways that cannot be compared. Given the `site` that writes the record back, a key
 * that is rebuilt from the record's fields matches too.
 */
export function isSameRecord(
  program: Program,
  read: Access,
  { effect, entity, key, value: stored }: FieldWrite,
  site?: CallRef,
): boolean | undefined {
  const fromRead = (ref: Ref, path?: readonly string[]): readonly Origin[] =>
    originsOf(program, ref, path).filter((origin) => origin.read.ref.call === read.ref.call && origin.read.ref.frame === read.ref.frame);
  if (effect !== undefined && isOtherBinding(read, effect)) return false;
  // A store with versioned keys, such as etcd, Consul or ZooKeeper: `setData(key, value)`.
  if ([read, effect].some((access) => access !== undefined && keyFactsOf(access.callee) !== undefined)) {
    const readKey = read.callee.library.id === effect?.callee.library.id ? keyAndValueOf(program, read).key : undefined;
    if (readKey === undefined || key === undefined) return false;
    if (isSameValue(program, readKey, key)) return true;
    if (site === undefined) return false;
    const keptFields = fromRead(key)
      .flatMap(({ path }) => (path.length === 1 ? path : []))
      .filter((field) => !assignsField(site, field));
    return isRebuiltKey(program, readKey, key, keptFields);
  }
  // The read is from a cache, so only a write such as `redis.set(key, value)` can match.
  if (read.callee.library.category === 'cache') return key !== undefined && read.resource.key?.exact === keyText(program, key).exact;
  // An object that holds its own key: `put({ Item: card })`, `upsert(card)`.
  const record = effect && storedRecord(effect);
  if (effect !== undefined && record !== undefined) return isSameTable(read, effect) && hasKeyOfRead(program, read, effect, record);
  // A loaded record that is saved: `card.save()`, `repository.save(card)`.
  if (entity !== undefined) return fromRead(entity, ['id']).some(({ change }) => change === 'none');
  // Only a resolved write with a filter goes further: `update({ where, data })`, `UPDATE … WHERE`.
  if (effect === undefined || key !== undefined) return false;
  // A joined row does not show which table each of its fields came from.
  if (joinsTable(read, effect) && recordKeysOf(program, effect).some((value) => fromRead(value).length > 0)) return undefined;
  if (!isSameTable(read, effect)) {
    // An included relation: `db.card.update({ where: { id: order.card.id }, … })`.
    const isOwnId = ({ path }: Origin): boolean => path.at(-1) === 'id' && namesTableOf(path.at(-2), effect);
    const isOwnField = fromRead(stored).some(({ path }) => namesTableOf(path.at(-2), effect));
    return isOwnField && selectorsOf(program, effect).some(({ value }) => value !== undefined && fromRead(value).some(isOwnId));
  }
  // The same table: each column of the write's filter is compared with the read's result, then with the read's filter.
  const asked = selectorsOf(program, read);
  const selectors = selectorsOf(program, effect);
  const matches = selectors.map(({ name, value }) => {
    if (value === undefined) return undefined;
    const column = normaliseColumnName(name);
    if (fromRead(value).some(({ path }) => normaliseColumnName(path.at(-1) ?? '') === column)) return true;
    const namesakes = asked.flatMap((other) => (normaliseColumnName(other.name) === column ? (other.value ?? []) : []));
    return namesakes.length === 0 ? undefined : namesakes.some((other) => isSameValue(program, value, other));
  });
  if (matches.includes(false)) return false;
  // In `{ id, tenantId }` the id decides: many records have the same tenant.
  const idIndex = selectors.findIndex(({ name }) => normaliseColumnName(name) === 'id');
  return idIndex < 0 ? matches.find(Boolean) : matches[idIndex];
}

/**
 * `get('/users/' + id)`, then `put('/users/' + user.id)`: the keys differ only in fields of the record that was read.
 * Undefined if a field is not named like the piece that it replaces, since `user.managerId` may select another record.
 */
function isRebuiltKey(program: Program, readKey: Ref, writtenKey: Ref, fields: readonly string[]): boolean | undefined {
  const [asked, written] = [readKey, writtenKey].map((key) => keyText(program, key).parts);
  if (written === undefined || asked?.length !== written.length) return false;
  const matches = written.map((part, index) => {
    if (part.exact === asked[index]?.exact) return true;
    const field = fields.find((name) => isMemberPart(part, name));
    if (field === undefined) return false;
    const askedWords = tokenise(asked[index]?.words ?? '');
    return tokenise(field).every((word) => askedWords.includes(word)) ? true : undefined;
  });
  if (matches.includes(false)) return false;
  return matches.every(Boolean) ? true : undefined;
}

/** `user.id = newId` in the function of the write, which then stores a copy. */
function assignsField({ unit, call }: CallRef, field: string): boolean {
  return [...unit.index.memberWrites.values()].flat().some((write) => write.function === call.function && write.property === field);
}

/** Whether a record that is stored whole keeps the key that was read: `{ id, points }` or `{ ...card, points }`. */
function hasKeyOfRead(program: Program, read: Access, write: Access, record: Ref): boolean | undefined {
  const isCopied = (name: string): boolean =>
    originsOf(program, record, [name]).some(
      (origin) => origin.read.ref.call === read.ref.call && origin.change === 'none' && origin.path.at(-1) === name,
    );
  const matches = selectorsOf(program, read).map(({ name, value }) => {
    if (isCopied(name)) return true;
    const stored = write.statement.written.findLast((field) => field.name === name)?.value;
    return value && stored && isSameValue(program, value, stored);
  });
  if (matches.includes(false)) return false;
  return matches.length > 0 && matches.every(Boolean) ? true : undefined;
}

/** A Worker's bindings are separate stores: `env.ARCHIVE.put(id, …)` does not overwrite `env.LIVE.get(id)`. */
function isOtherBinding(read: Access, write: Access): boolean {
  const kind = read.callee.library.binding;
  if (kind !== write.callee.library.binding) return true;
  const [from, to] = [bindingNameOf(read.callee.on), bindingNameOf(write.callee.on)];
  if (from !== undefined && to !== undefined) return from !== to;
  const isInOneFunction = read.ref.unit === write.ref.unit && read.ref.call.function === write.ref.call.function;
  return kind === 'kv' && isInOneFunction && receiverName(read.ref) !== receiverName(write.ref);
}

function isSameValue(program: Program, a: Ref, b: Ref): boolean {
  return (
    (a.unit === b.unit && a.frame === b.frame && isSameSyntax(a.unit, a.id, b.id)) ||
    keyText(program, a).exact === keyText(program, b).exact
  );
}

function isSameTable(read: Access, write: Access): boolean {
  // A raw query and an ORM call may name one table differently.
  const isMixed = (read.statement.sql === undefined) !== (write.statement.sql === undefined);
  return isMixed || mayBeSameStore(read.resource, write.resource);
}

/** Whether the read's SQL names the written table after another one. */
function joinsTable(read: Access, write: Access): boolean {
  return !namesTableOf(read.resource.table, write) && (read.statement.sql?.split(/\W+/) ?? []).some((word) => namesTableOf(word, write));
}
