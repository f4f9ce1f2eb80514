import { keepsRunning } from './keeps-running.ts';

const AMONG_COMMANDS = /(?:^|\/)(?:(?:s?bin|cli|cmd|commands?|scripts?|tools?)\/|cli\.[cm]?[jt]s$)/i;
/** `if (require.main === module) main()`: what it gives is there for its tests, perhaps. */
const ASKS_WHETHER_RUN = /\brequire\.main\s{0,3}={2,3}\s{0,3}module\b|\bmodule\s{0,3}={2,3}\s{0,3}require\.main\b|\bimport\.meta\.main\b|\bimport\.meta\.url\s{0,3}={2,3}|={2,3}\s{0,3}import\.meta\.url\b/;
const TAKES_ARGUMENTS = /\bargv\.slice\(2|\bargv\[[2-9]\]|\bparseArgs\(|\bhideBin\(|\.parse(?:Async)?\((?:process\.argv)?\)/;
/** `program.parseAsync(process.argv);`, whenever the file is loaded. */
const PARSES_AT_ONCE = /^\w{1,60}\.parse(?:Async)?\(process\.argv\)/m;

/** It is a command where nobody but its tests imports it, which its text cannot tell. */
export function mayBeCommand(path: string, text: string): boolean {
  if (/data-?source[^/]*$/i.test(path) && isForMigrator(text)) return true;
  return AMONG_COMMANDS.test(path) && ((ASKS_WHETHER_RUN.test(text) && TAKES_ARGUMENTS.test(text)) || PARSES_AT_ONCE.test(text)) && !keepsRunning(text);
}

/** TypeORM's command line takes the connection that a file gives by default; the file does nothing else with it. */
function isForMigrator(text: string): boolean {
  return /^export default (?:new DataSource\(|\w{1,60};?$)/m.test(text) && !/^export (?!default)|=>|\bfunction\b|\bclass\b/m.test(text);
}
