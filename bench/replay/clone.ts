/** A work tree of its own for one product. It borrows the objects of a git directory, and never writes there. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** No analysis reads these, and a partial clone may lack them. */
const BINARY: readonly string[] =
  'png jpg jpeg gif webp avif ico pdf mp3 mp4 mov webm wav woff woff2 otf ttf eot zip jar psd rlib rmeta dylib'.split(' ');

export class Clone {
  readonly root: string;

  /** @param objects the `objects` folder of the product's git directory */
  constructor(root: string, objects: string) {
    this.root = root;
    this.#git('init', '--quiet');
    this.#git('config', 'core.symlinks', 'false');
    this.#git('config', 'core.sparseCheckout', 'true');
    mkdirSync(path.join(root, '.git/info'), { recursive: true });
    writeFileSync(path.join(root, '.git/objects/info/alternates'), `${objects}\n`);
    writeFileSync(path.join(root, '.git/info/sparse-checkout'), ['/*', ...BINARY.map((ending) => `!*.${ending}`), ''].join('\n'));
  }

  checkOut(commit: string): void {
    this.#git('checkout', '--quiet', '--force', '--detach', commit);
  }

  /** Whether the checked-out commit added or edited one of these lines since `parent`. A renamed file keeps its lines. */
  hasChanged(parent: string, file: string, first: number, last: number): boolean {
    const names = this.#git('diff', '--name-status', '--find-renames', '--diff-filter=R', '-z', parent, 'HEAD').split('\0');
    const at = names.findIndex((name, index) => index % 3 === 2 && name === file);
    const paths = at === -1 ? [file] : names.slice(at - 1, at + 1);
    const diff = this.#git(
      '--literal-pathspecs',
      'diff',
      '--no-ext-diff',
      '--no-color',
      '--find-renames',
      '-U0',
      parent,
      'HEAD',
      '--',
      ...paths,
    );
    return [...diff.matchAll(/^@@ -\S+ \+(\d+)(?:,(\d+))? @@/gm)].some(([, start, count = '1']) => {
      const [from, length] = [Number(start), Number(count)];
      return length > 0 && from <= last && first < from + length;
    });
  }

  #git(...args: readonly string[]): string {
    return execFileSync('git', args, { cwd: this.root, encoding: 'utf8', maxBuffer: 1 << 28, stdio: 'pipe' });
  }
}
