import { existsSync } from 'node:fs';
import path from 'node:path';
import { InputError } from '../../base/input-error.ts';
import type { Session } from '../session.ts';
import { explain } from './explain.ts';

const POSITION = /:\d+(?::\d+)?$/;
/** `./a`, `a.ts` or `src/a.js`. A bare `a.js` may be a misspelt package. */
const PATH = /^[./]|\.[cm]?tsx?$|^[^/@]+\/.*\.[cm]?jsx?$/;
/** A misspelt rule is reported without analysing the repository. */
const RULE_LIKE = /^(?:fallacies\/|no-|require-)/;

/** `explain NAME`: a rule or a library if there is one of that name, else a file, `file:line` or a package that the code uses. */
export async function explainName(name: string, session: Session): Promise<void> {
  let page: string;
  try {
    page = explain(name);
  } catch (error) {
    const file = name.replace(POSITION, '');
    if (!(error instanceof InputError)) throw error;
    if (PATH.test(file) || existsSync(path.resolve(session.io.cwd, file))) return explainPlace(file, name.slice(file.length), session);
    const ofPackage = RULE_LIKE.test(name) ? undefined : await (await import('./explain-package.ts')).explainPackage(name, session);
    if (ofPackage === undefined) throw error;
    page = ofPackage;
  }
  return session.io.stdout.write(page);
}

async function explainPlace(file: string, position: string, session: Session): Promise<void> {
  if (position === '') return (await import('./explain-file.ts')).explainFile(file, session);
  const { selectPaths } = await import('../select-paths.ts');
  const { explainFinding } = await import('./explain-finding.ts');
  // Reports print paths from the root, which need not be the working directory.
  if (!existsSync(path.resolve(session.io.cwd, file))) return explainFinding(file + position, [], session);
  const [fromRoot = file] = selectPaths([file], session.io.cwd).paths;
  return explainFinding(fromRoot + position, [file], session);
}
