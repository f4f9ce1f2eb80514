import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, realpathSync } from 'node:fs';
import path from 'node:path';

const NOT_COPIED = new Set(['node_modules', '.git']);

/** A copy of a directory as a git repository of its own, in which one file is edited again and again. */
export class EditedCopy {
  readonly root: string;
  /** Absolute. */
  readonly file: string;

  constructor(directory: string, file: string, root: string) {
    this.root = root;
    this.file = path.join(root, file);
    cpSync(realpathSync(directory), root, {
      recursive: true,
      verbatimSymlinks: true,
      filter: (one) => !NOT_COPIED.has(path.basename(one)),
    });
    if (!existsSync(this.file) || !realpathSync(this.file).startsWith(root + path.sep))
      throw new Error(`--edit: no file ${file} in ${directory}`);
    this.#git('init');
    this.#git('add', '--all');
    this.#git('commit', '--message', 'copy');
    // Like a clone, which has its objects in a pack.
    this.#git('repack', '-a', '-d');
  }

  /** Adds a statement, so the file has a text that no run has seen. */
  edit(): void {
    appendFileSync(this.file, "\nconsole.log('edited');\n");
  }

  /** Commits one edit and stages another, so that neither HEAD nor the index has a cached result. */
  stageEdit(): void {
    this.edit();
    this.#git('commit', '--all', '--message', 'edit');
    this.edit();
    this.#git('add', '--update');
  }

  #git(...args: readonly string[]): void {
    const settings = ['user.name=bench', 'user.email=bench@example.org', 'gc.auto=0', 'maintenance.auto=false'];
    const env = { PATH: process.env.PATH, GIT_CONFIG_GLOBAL: '/dev/null', GIT_CONFIG_NOSYSTEM: '1' };
    execFileSync('git', [...settings.flatMap((setting) => ['-c', setting]), ...args], {
      cwd: this.root,
      env,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
  }
}
