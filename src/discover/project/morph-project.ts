/** The parts of ts-morph that are used. They are declared here because the caller's copy may be of another version. */

/** A ts-morph `Project`, whose nodes have the type `N`. */
export interface MorphProject<N = unknown> {
  getSourceFiles(): readonly MorphSourceFile<N>[];
  getCompilerOptions(): Readonly<Record<string, unknown>>;
  getFileSystem(): MorphFileSystem;
  /** Unlike the file system, it knows of unsaved moves and deletions. */
  getModuleResolutionHost(): { fileExists(file: string): boolean; directoryExists?(directory: string): boolean };
}

interface MorphSourceFile<N> {
  getFilePath(): string;
  getFullText(): string;
  forEachChildAsArray(): readonly N[];
}

export interface MorphFileSystem {
  getCurrentDirectory(): string;
  readDirSync(directory: string): readonly { name: string; isFile: boolean; isDirectory: boolean; isSymlink: boolean }[];
  readFileSync(file: string): string;
  realpathSync(file: string): string;
  fileExistsSync(file: string): boolean;
  directoryExistsSync(directory: string): boolean;
}

const METHODS = ['getSourceFiles', 'getCompilerOptions', 'getFileSystem', 'getModuleResolutionHost'];

export function isProject(value: unknown): value is MorphProject {
  return typeof value === 'object' && value !== null && METHODS.every((name) => typeof Reflect.get(value, name) === 'function');
}

/** ts-morph does not export this class. Any other file system is read through its own methods. */
export function isOnDisk(project: MorphProject): boolean {
  return project.getFileSystem().constructor.name === 'RealFileSystemHost';
}
