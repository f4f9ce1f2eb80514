// What Kubernetes, compose and Dockerfiles say about a container in the same terms.
import type { Launch, Probe } from './deployment.ts';
import { baseName } from './paths.ts';
import { Tree, UNRESOLVED } from './tree.ts';

/** `ghcr.io/shop/cart:1.2` is `cart`. */
export function imageName(reference: string): string | undefined {
  const [name = ''] = baseName(reference).split(/[:@]/);
  return name === '' || name.includes(UNRESOLVED) ? undefined : name.toLowerCase();
}

/** Words and separators of a command. Quotes are dropped, which also opens up the argument of `sh -c`. */
export function splitCommand(command: string): string[] {
  return command.replace(/["']/g, '').match(/[;&|\n]|[^\s;&|]+/g) ?? [];
}

/** The words of commands that are each a string or a list. */
export function commandWords(...commands: readonly Tree[]): string[] {
  return commands.flatMap((command) => command.oneOrMany).flatMap((word) => splitCommand(word.partialText));
}

/** Undefined when neither the entrypoint nor its arguments are set. */
export function launchOf(entrypoint: Tree | undefined, args: Tree | undefined): Launch | undefined {
  const parts = [entrypoint, args].flatMap((part) => (part?.exists ? [part] : []));
  const last = parts.at(-1);
  if (last === undefined) return undefined;
  const words = commandWords(...parts);
  const isScriptFlag = (word: string): boolean => /^-[a-z]+$/.test(word) && word.includes('c');
  const shell = words.findIndex((word, index) => /^(?:a|ba|da)?sh$/.test(baseName(word)) && isScriptFlag(words[index + 1] ?? ''));
  // `pnpm exec` is no shell builtin.
  const execs = words.some((word, index) => word === 'exec' && !/^(?:p?npm|yarn)$/.test(words[index - 1] ?? ''));
  const byEntrypoint = entrypoint?.exists === true && shell < commandWords(entrypoint).length;
  return { at: last.at, underShell: shell >= 0 && !execs, byEntrypoint };
}

/** The path of a request target, without its query. */
export function requestPath(target: string): string {
  return `/${target.replace(/^\//, '').split(/[?#]/)[0] ?? ''}`;
}

/** A probe command that requests a URL of its own container is an HTTP probe. */
export function commandProbe(command: Tree): Pick<Probe, 'mechanism' | 'path'> {
  const line = command.oneOrMany.map((word) => word.partialText).join(' ');
  const url = /(?:localhost|127\.0\.0\.1|0\.0\.0\.0)(?::[\w${}:-]+)?(\/[^\s"'`);|]*)?/.exec(line);
  if (url === null || !/curl|wget|http/.test(line)) return { mechanism: line === UNRESOLVED ? 'unresolved' : 'exec' };
  return { mechanism: 'http', path: Tree.of(command.at, url[1] ?? '/').fact(requestPath) };
}

/** A Docker health check, given with compose's keys. */
export function healthcheckOf(check: Tree): Probe | undefined {
  const test = check.get('test');
  if (!test.exists || test.texts[0] === 'NONE' || check.get('disable').text === 'true') return undefined;
  return { kind: 'healthcheck', at: check.at, ...commandProbe(test) };
}
