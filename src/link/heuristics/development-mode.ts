// Names that tell a developer's machine from a deployment.
import { heuristic } from './define.ts';

/** Not `environment`: a vendor's sandbox has one too, and is called from production. */
export const NODE_ENV_NAME = heuristic(/^(?:NODE_ENV|nodeEnv)$/, ['NODE_ENV'], ['environment']);
export const DEVELOPMENT_FLAG = heuristic(/^(?:isDev(?:elopment)?|IS_DEV(?:ELOPMENT)?|__DEV__)$/, ['isDev', '__DEV__'], ['isDevice']);

/** serverless-offline and `serverless invoke local` set these variables to `true`. */
export const LOCAL_RUNNER_VARIABLE = heuristic(/^IS_(?:OFFLINE|LOCAL)$/, ['IS_OFFLINE', 'IS_LOCAL'], ['IS_LOCAL_STORAGE']);
