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
/** The key of a setting that is about the program itself. */
export const OWN_SETTING_KEY = heuristic(/^(?:(?:app|server)\.)?\w+$/, ['env', 'app.env'], ['paypal.environment']);
/** A path through what a caller sent. */
export const REQUEST_DATA_PATH = heuristic(/(?:^|\.)(?:body|query|params|data|payload)\./, ['req.body.env'], ['context.env']);
/** A call that reads a setting by its name. */
export const STAGE_SETTING_GETTER = heuristic(
  /(?:conf(?:ig\w*)?|settings|env|\bapp)\.get(?:OrThrow)?$/i,
  ['config.get', 'this.configService.getOrThrow'],
  ['req.get', 'searchParams.get'],
);
export const PRODUCTION_STAGE = heuristic(/^prod/i, ['production', 'prod-eu'], ['staging']);
/** What some products call production. */
export const PRODUCTION_ALIAS = heuristic(/^(?:live|prd|deployment)(?![a-z])/i, ['live', 'deployment'], ['stg']);
export const DEVELOPMENT_STAGE = heuristic(/^(?:dev(?:elop(?:ment)?)?|local(?:host)?)$/i, ['dev', 'LOCAL'], ['developer']);
export const TEST_STAGE = heuristic(/^test(?:ing)?$/i, ['test'], ['staging']);
/** A stage that is known not to be production, though it may be deployed. */
export const OTHER_STAGE = heuristic(
  /^(?:dev(?:elop(?:ment)?)?|local(?:host)?|test(?:ing)?|staging|ci|qa|uat|e2e|preview|sandbox)(?![a-z])/i,
  ['staging', 'qa', 'dev-eu'],
  ['live', 'deployment'],
);
export const DEVELOPMENT_FLAG = heuristic(/^(?:is_?dev(?:elopment)?(?:_?(?:env|mode))?|__DEV__)$/i, ['isDev', '__DEV__'], ['isDevice']);
/** An import of this name is trusted whatever defines it. */
export const PLAIN_DEVELOPMENT_FLAG = heuristic(/^(?:isDev(?:elopment)?|IS_DEV(?:ELOPMENT)?|__DEV__)$/, ['isDev'], ['isDevMode']);
/** A switch that is meant for a local run, whatever sets it. */
export const NON_PRODUCTION_FLAG = heuristic(/^_*(is_?)?(dev|development|local|localhost|test)(_?(env|mode))?_*$/i, ['isDev'], ['device']);

/** Variables that are set for serverless-offline, `serverless invoke local`, LocalStack and Google's emulators. */
export const LOCAL_RUNNER_VARIABLE = heuristic(
  /^(?:IS_(?:OFFLINE|LOCAL)|USE_(?:EMULATOR|LOCALSTACK)|LOCALSTACK_HOST(?:NAME)?|(?:FIRE\w+|PUBSUB|STORAGE)_EMULATOR_HOST)$/,
  ['IS_OFFLINE', 'IS_LOCAL', 'LOCALSTACK_HOST', 'FIRESTORE_EMULATOR_HOST'],
  ['IS_LOCAL_STORAGE', 'DISABLE_EMULATOR', 'ANDROID_EMULATOR_HOST'],
);
/** May be the address of a stand-in for a cloud service. */
export const EMULATOR_NAME = heuristic(/emulator|localstack/i, ['LOCALSTACK_HOST', 'emulatorHost'], ['host']);
