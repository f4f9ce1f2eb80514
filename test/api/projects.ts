import { Project } from 'ts-morph';
import { scratch } from '../support/scratch.ts';

export const SOURCES = '**/*.{ts,tsx,mts,cts,js,jsx,mjs,cjs}';

export function inMemory(files: Record<string, string>, root = ''): Project {
  const project = new Project({ useInMemoryFileSystem: true });
  for (const [name, text] of Object.entries(files)) project.getFileSystem().writeFileSync(`${root}/${name}`, text);
  project.addSourceFilesAtPaths(`/${SOURCES}`);
  return project;
}

export function onDisk(files: Record<string, string>, root = scratch(files)): Project {
  const project = new Project();
  project.addSourceFilesAtPaths(`${root}/${SOURCES}`);
  return project;
}
