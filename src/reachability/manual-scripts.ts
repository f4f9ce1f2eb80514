/** Recognises one-off scripts in any directory. If nothing imports, names or deploys such a script, it is only run manually. */
import { keepsRunning, nameOf, readText } from '../contexts/index.ts';
import { hasExports } from './syntax/module-links.ts';
import { unwrapped, type Source } from './syntax/source.ts';
import { withoutComments } from './syntax/views.ts';

/** Tools and platforms start files with these names by default. */
const ENTRY = /^(?:main|app|server|start|bootstrap)$/;
/** An external scheduler may run a file with such a path. */
const SCHEDULED = /cron|schedul|jobs?\b|worker|daemon/i;
/** The code serves requests, consumes messages or handles shutdown. Meteor loads every file in its directories. */
const LONG_RUNNING =
  /\b(?:listen|bindAsync|consume|subscribe|serve|setInterval|addEventListener)\(|\.on\(['"](?:message|ready)|\bSIG(?:TERM|INT)\b|\bwhile\s?\(true\)|\bprocess\.send\b|\bparentPort\b|[sS]hut[dD]own|\bMeteor\./;
/** `process.exit(0)`, `process.exit(failed ? 1 : 0)`. */
const EXITS_ON_SUCCESS = /\bprocess\.exit\((?!1\))/;
const PROJECT_SPECIFIER = /^(?:[.~#]|@\/|src\/)/;

/** The file exports nothing. It either exits when done, or prints results and imports no project code. */
export function looksLikeManualScript(file: Source): boolean {
  const { path } = file;
  const text = unwrapped(withoutComments(file));
  if (hasExports(file) || LONG_RUNNING.test(text) || ENTRY.test(nameOf(path)) || SCHEDULED.test(path)) return false;
  return (
    EXITS_ON_SUCCESS.test(text) ||
    (text.includes('console.log') &&
      !keepsRunning(text) &&
      !readText(text)
        .imports()
        .some((specifier) => PROJECT_SPECIFIER.test(specifier)))
  );
}
