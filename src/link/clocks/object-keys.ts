/** Texts by which an object is stored in a bucket that all share, on whatever client. */
import type { CallEvent } from '../../extract/file-facts.ts';
import { callees } from '../calls/callee.ts';
import type { Program } from '../program/program.ts';
import type { FileUnit } from '../program/unit.ts';
import { holdingOf } from './holding.ts';
import { usesOf, type Use } from './uses.ts';
import { calledName, wordsOf } from '../calls/words.ts';

const uploading = /^(upload\w*|putObject|getBlockBlobClient)$/;
const store = /bucket|storage|s3|minio|blob|gcs|r2|oss|container/i;

/** `storage.upload(text, bytes)`, `bucket.file(text)`, `uploader.upload(file, { public_id: text })`. An own function may add to it, and is followed instead. */
export function namesObject(program: Program, unit: FileUnit, use: Use): boolean {
  if (use.as === 'argument') return use.index < 2 && isUpload(program, unit, use.call);
  if (use.as !== 'property' || !/^(destination|path|public_?id|object_?name|blob_?name)$/i.test(use.key)) return false;
  const call = holdingOf(program, unit, use.by)?.call;
  return call !== undefined && isUpload(program, unit, call);
}

function isUpload(program: Program, unit: FileUnit, call: CallEvent): boolean {
  const name = calledName(unit, call) ?? '';
  if (!uploading.test(name) && !/^(file|put)$/.test(name)) return false;
  if (usesOf(program, unit).get(call.result)?.some((use) => use.as === 'object' && /^(delete|exists)$/.test(String(use.property))) === true) return false;
  return wordsOf(unit, call.callee).some((word) => store.test(word) || /^uploader$/.test(word)) && callees(program, { unit, call }).every(({ is }) => is !== 'function');
}
