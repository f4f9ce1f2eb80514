/** `this.github = new Octokit(…)` where nothing reads `github`: a client that makes no call. */
import type { Location } from '../../link/index.ts';
import type { SourceFile } from '../facts-cache.ts';
import type { World } from '../world.ts';
import type { Modules } from './modules.ts';
import { usesOf } from './texts.ts';

const KEPT = /\bthis\.([\w$]{1,100})\s{0,5}=\s{0,20}$/;

/** The name of the field. */
export function idleField(world: World, modules: Modules, { path, start: { offset } }: Location): string | undefined {
  const file = world.sources.file(path);
  const name = KEPT.exec(file?.text.slice(Math.max(0, offset - 130), offset) ?? '')?.[1];
  if (file === undefined || name === undefined || mayRead(file, name) || modules.packageOf(path).library) return undefined;
  if (!world.sites(path).deadlines.some(({ subject, uses, location }) => subject === 'client' && uses === 0 && location.start.offset === offset)) return undefined;
  return modules.users.some((other) => other.path !== path && usesOf(other, name, true).length > 0) ? undefined : name;
}

/** A parent may read what its heir keeps, and so does `const { github } = this`. */
function mayRead(file: SourceFile, name: string): boolean {
  return usesOf(file, name, true).length > 1 || file.facts.classes.some((one) => one.extends !== undefined) || /=\s{0,5}this\b(?!\.)/.test(file.text);
}
