export { createBinder, type ModuleBinder } from './binder.ts';
export { builtinModule } from './builtin.ts';
export { parseDotenv } from './dotenv.ts';
export { ancestors, baseName, directoryOf } from './paths.ts';
export type { PackageVersion } from './resolution.ts';
export { versionSatisfies } from './version-range.ts';
