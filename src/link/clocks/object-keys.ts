/** Texts by which an object or a document is kept in a store that all share, on whatever client. */
import type { CallEvent, ValueId } from '../../extract/file-facts.ts';
import { callees } from '../calls/callee.ts';
import type { Program } from '../program/program.ts';
import type { FileUnit } from '../program/unit.ts';
import { holdingOf } from './holding.ts';
import { memberAt } from './states.ts';
import { usesOf, type Use } from './uses.ts';
import { calledName, wordsOf } from '../calls/words.ts';

const uploading = /^(upload\w*|putObject|getBlockBlobClient)$/;
const store = /bucket|storage|s3|minio|blob|gcs|r2|oss|container/i;

/** `storage.upload(text, bytes)`, `bucket.file(text)`, `uploader.upload(file, { public_id: text })`. An own function may add to it, and is followed instead. */
export function namesObject(program: Program, unit: FileUnit, use: Use): boolean {
  if (use.as === 'argument') return use.index < 2 && isUpload(program, unit, use.call);
  if (use.as === 'property' && use.key === 'Key') return isPut(unit, use.by);
  if (use.as !== 'property' || !/^(destination|path|key|public_?id|object_?name|blob_?name)$/i.test(use.key)) return false;
  const call = holdingOf(program, unit, use.by)?.call;
  return call !== undefined && isUpload(program, unit, call);
}

/** `{ Bucket, Key, Body }` writes an object, whoever sends it. */
function isPut(unit: FileUnit, id: ValueId): boolean {
  return memberAt(unit, id, 'Bucket') !== undefined && ['Body', 'ContentType'].some((key) => memberAt(unit, id, key) !== undefined);
}

/** `await db.put({ _id: text })`, `await redis.set(text, value)`, `orders.doc(text).set(order)` of a client that cannot be looked into. */
export function namesDocument(program: Program, unit: FileUnit, use: Use): boolean {
  if (use.as === 'argument') return use.index === 0 && (isSetByKey(unit, use.call) || isWrittenTo(program, unit, use.call)) && isOutOfSight(program, unit, use.call);
  const call = use.as === 'property' && use.key === '_id' ? holdingOf(program, unit, use.by)?.call : undefined;
  return call !== undefined && call.used !== 'dropped' && /^(put|post|bulkDocs)$/.test(calledName(unit, call) ?? '') && isOutOfSight(program, unit, call);
}

function isSetByKey(unit: FileUnit, call: CallEvent): boolean {
  return call.used === 'awaited' && /^(set(ex|nx|Object)?|hm?set|put)$/i.test(calledName(unit, call) ?? '') && wordsOf(unit, call.callee).some((word) => /^(db|kv)$|redis/i.test(word));
}

function isWrittenTo(program: Program, unit: FileUnit, call: CallEvent): boolean {
  return calledName(unit, call) === 'doc' && usesOf(program, unit).get(call.result)?.some((use) => use.as === 'object' && /^(set|create)$/.test(String(use.property))) === true;
}

function isOutOfSight(program: Program, unit: FileUnit, call: CallEvent): boolean {
  return callees(program, { unit, call }).every(({ is }) => is !== 'function');
}

function isUpload(program: Program, unit: FileUnit, call: CallEvent): boolean {
  const name = calledName(unit, call) ?? '';
  if (!uploading.test(name) && !/^(file|put)$/.test(name)) return false;
  if (usesOf(program, unit).get(call.result)?.some((use) => use.as === 'object' && /^(delete|exists)$/.test(String(use.property))) === true) return false;
  return wordsOf(unit, call.callee).some((word) => store.test(word) || /^uploader$/.test(word)) && isOutOfSight(program, unit, call);
}
