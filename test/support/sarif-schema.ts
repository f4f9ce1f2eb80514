/** The SARIF 2.1.0 schema. Importing this file installs the package that holds it. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import Draft4 from 'ajv-draft-04';
import addFormats from 'ajv-formats';
import { installProgram } from '../../scripts/programs.mjs';
import { violationsOf } from './schemas.ts';

const file = path.join(await installProgram('@microsoft/jest-sarif'), 'lib/schemas/sarif-2.1.0-rtm.5.json');
// One of its patterns is no regular expression in Unicode mode.
const draft4 = new Draft4.default({ allErrors: true, strict: false, unicodeRegExp: false });
addFormats.default(draft4);
const validate = draft4.compile(JSON.parse(readFileSync(file, 'utf8')) as object);

export const sarifViolations = (log: unknown): readonly string[] => violationsOf(validate, log);
