// Names of the files that start a service.
import { heuristic } from './define.ts';

/** A module that Node or a framework loads without an import, by its path in the package. */
export const START_UP_MODULE = heuristic(
  /^(?:src\/)?(?:index|main|start|server|app|instrumentation|hooks\.server|next\.config|app\/entry\.server|server\/plugins\/[^/]+)\.[cm]?[jt]sx?$/,
  ['src/main.ts', 'instrumentation.ts', 'server/plugins/http.ts'],
  ['src/dispatcher.ts', 'src/http/index.ts'],
);
/** A file that may hold Node's command line or `NODE_OPTIONS`. */
export const LAUNCH_FILE = heuristic(
  /^(?:package\.json|Procfile|Dockerfile.*|\.env.*|(?:docker-)?compose.*\.ya?ml|ecosystem\.config\..*|.*\.sh)$/,
  ['package.json', 'Dockerfile', 'start.sh'],
  ['package-lock.json', 'README.md'],
);
