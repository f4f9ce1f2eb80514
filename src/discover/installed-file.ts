import { existsSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** The absolute path of a file that this package ships, such as `docs/eslint.md`. Works from the sources and from dist. */
export function installedFile(relativePath: string): string {
  let directory = path.dirname(fileURLToPath(import.meta.url));
  const { root } = path.parse(directory);
  while (directory !== root && !existsSync(path.join(directory, 'package.json'))) directory = path.dirname(directory);
  return path.join(directory, relativePath);
}
