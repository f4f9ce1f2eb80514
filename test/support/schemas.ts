import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { ValidateFunction } from 'ajv';
import { Ajv2020 } from 'ajv/dist/2020.js';
import addFormats from 'ajv-formats';

const root = path.resolve(import.meta.dirname, '../..');

function readJson(file: string): object {
  return JSON.parse(readFileSync(file, 'utf8')) as object;
}

const own = new Ajv2020({ allErrors: true, strict: true });
addFormats.default(own);
const ownSchema = (name: string): object => readJson(path.join(root, `schema/${name}.schema.json`));
// The other schemas refer to this one. Adding it does not compile it.
const findings = ownSchema('findings');
own.addSchema(findings);

const COMPILERS = {
  findings: () => own.compile(findings),
  review: () => own.compile(ownSchema('review')),
  answers: () => own.compile(ownSchema('design-review')),
  baseline: () => own.compile(ownSchema('baseline')),
};
const compiled: Partial<Record<keyof typeof COMPILERS, ValidateFunction>> = {};

/** What a document has against its schema; empty when it is valid. A schema is compiled on first use. */
export function violations(schema: keyof typeof COMPILERS, document: unknown): readonly string[] {
  return violationsOf((compiled[schema] ??= COMPILERS[schema]()), document);
}

export function violationsOf(validate: ValidateFunction, document: unknown): readonly string[] {
  return validate(document) ? [] : (validate.errors ?? []).map(({ instancePath, message }) => `${instancePath} ${message ?? ''}`);
}
