// Names of the files that start a service.
import { heuristic } from './define.ts';

/** The module with which a process usually starts, by its path in the package. */
export const MAIN_MODULE = heuristic(/^(?:src\/)?(?:index|main|start|server|app)\.[cm]?[jt]sx?$/, ['src/main.ts'], ['src/http/index.ts']);
/** A module that a framework loads without an import, by its path in the package. */
export const FRAMEWORK_HOOK = heuristic(
  /^(?:src\/)?(?:instrumentation|hooks\.server|next\.config|config\/bootstrap|app\/entry\.server|server\/(?:plugins|boot)\/[^/]+)\.[cm]?[jt]sx?$/,
  ['instrumentation.ts', 'server/plugins/http.ts', 'server/boot/http.js'],
  ['src/dispatcher.ts'],
);
/** A file that may hold Node's command line or `NODE_OPTIONS`. */
export const LAUNCH_FILE = heuristic(
  /^(?:package\.json|Procfile|Dockerfile.*|\.env.*|(?:docker-)?compose.*\.ya?ml|ecosystem\.config\..*|.*\.sh)$/,
  ['package.json', 'Dockerfile', 'start.sh'],
  ['package-lock.json', 'README.md'],
);
