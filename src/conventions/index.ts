export { errorLineOf, parseManifest, valuesAt } from './manifest-values.ts';
export { locatingManifestsIn, readProject, serverFoldersOf, type ServerFolder } from './server-folders.ts';
export { readServerPlaces, type ServerPlace } from './server-places.ts';
