// Names of handlers, of their events, and of the methods that respond.
import { heuristic } from './define.ts';

export const SENDS_RESPONSE = heuristic(/^(?:end|send|json|sendStatus|redirect)$/, ['json', 'end'], ['status']);
export const RESPONSE_PARAMETER = heuristic(/^(?:res|response|reply)$/, ['res', 'reply'], ['result']);
export const STATUS_PROPERTY = heuristic(/^status(Code)?$/, ['statusCode'], ['statusText']);
export const TAKES_STATUS_FIRST = heuristic(/^(status|sendStatus|code|writeHead)$/, ['status', 'writeHead'], ['json']);
export const TAKES_STATUS_SECOND = heuristic(/^(json|text|Response)$/, ['json', 'Response'], ['send']);
export const BUILDS_RESPONSE = heuristic(
  /^(status|sendStatus|code|writeHead|json|send|end|text|type|header|setHeader|toISOString)$/,
  ['send', 'setHeader'],
  ['query'],
);
export const BUILD_FOLDER = heuristic(
  /^(dist|build|out|lib|output|\.build|\.esbuild|\.webpack|\.serverless|\.aws-sam)$/,
  ['dist', '.webpack'],
  ['src'],
);
export const SERVER_LIFECYCLE_HOOK = heuristic(
  /^((on|pre)(Ready|Listen|Close|Route|Register)|on(Pre|Post)(Start|Stop))$/,
  ['onClose', 'onPreStart'],
  ['onRequest', 'onPreHandler'],
);
/** Registers code that runs around the routes of a server. */
export const REQUEST_HOOK = heuristic(/\.(?:use|ext|addHook|setErrorHandler|onError)$/, ['app.use', 'server.ext'], ['app.get']);
export const ROUTE_DECORATOR = heuristic(/^(?:http)?(?:get|post|put|patch|delete)$/i, ['Get', 'httpPost'], ['Getter']);

/** A decorator that gives a path and no HTTP method. */
export const PATH_DECORATOR = heuristic(/controller$|^route$/i, ['JsonController', 'controller', 'Route'], ['Router']);
export const CONTROLLER_ACTION = heuristic(/controller\.\w+$/i, ['OrdersController.index'], ['orders.index']);
export const EVENT_TYPE = heuristic(/\b(\w*(?:Event|Request))\b/, ['SQSEvent'], ['EventEmitter']);
export const EVENT_PARAMETER = heuristic(/^_?event$/, ['event'], ['events']);
export const SCHEDULE_EVENT_TYPE = heuristic(/Scheduled|EventBridge/, ['ScheduledEvent'], ['SQSEvent']);
export const HTTP_EVENT_TYPE = heuristic(/^(APIGateway|ALB|LambdaFunctionURL)/, ['APIGatewayProxyEvent'], ['S3Event']);
/** Routes that a scheduler or an operator calls. */
export const OPERATOR_PATH = heuristic(
  /(^|[/.])_?(cron|crons|jobs?|tasks?|schedule[rd]?|admin|setup|install|migrate|migrations?|debug|maintenance)([/.]|$)/i,
  ['/admin/reindex', '/cron'],
  ['/administrators'],
);
export const SERVER_START_CALL = heuristic(
  /^(?:Bun\.|Deno\.)?serve$|(?:server|worker|consumer|broker|\bapp)\.(?:start|run)$/i,
  ['Bun.serve', 'serve', 'this.server.start', 'worker.run'],
  ['swaggerUi.serve', 'timer.start'],
);
