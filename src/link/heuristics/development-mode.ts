// Names that tell a developer's machine from a deployment.
import { heuristic } from './define.ts';

/** The stage, whatever holds it. Not `environment`: a vendor's sandbox has one too, and is called from production. */
export const NODE_ENV_NAME = heuristic(/^(?:NODE_ENV|nodeEnv)$/, ['NODE_ENV'], ['environment']);
/** A setting that names the deployment stage. */
export const STAGE_VARIABLE = heuristic(
  /^(?:(?:NODE|APP|DEPLOY|DEPLOYMENT|RUNTIME|SERVICE|VERCEL)_?ENV(?:IRONMENT)?|ENV|ENVIRONMENT|STAGE|MODE)$/i,
  ['NODE_ENV'],
  ['PORT'],
);
/** What holds the program's own settings. */
export const SETTINGS_HOLDER = heuristic(
  /^_?(?:app|server|env)?_?(?:conf(?:ig(?:s|uration)?)?|cfg|settings|env(?:ironment)?)(?:Service)?$/i,
  ['config', 'env', 'configService', 'appConfig'],
  ['order', 'req', 'paypalConfig'],
);
export const PRODUCTION_STAGE = heuristic(/^prod(?:uction)?$/i, ['production', 'PROD'], ['products']);
export const OTHER_STAGE = heuristic(/^(?:dev(?:elop(?:ment)?)?|local(?:host)?|test(?:ing)?|staging)$/i, ['dev', 'LOCAL'], ['live']);
export const DEVELOPMENT_FLAG = heuristic(/^(?:is_?dev(?:elopment)?(?:_?(?:env|mode))?|__DEV__)$/i, ['isDev', '__DEV__'], ['isDevice']);

/** serverless-offline and `serverless invoke local` set these variables to `true`. */
export const LOCAL_RUNNER_VARIABLE = heuristic(/^IS_(?:OFFLINE|LOCAL)$/, ['IS_OFFLINE', 'IS_LOCAL'], ['IS_LOCAL_STORAGE']);
/** The address of a stand-in for a cloud service. */
export const EMULATOR_NAME = heuristic(/emulator|localstack/i, ['LOCALSTACK_HOST', 'emulatorHost'], ['host']);
