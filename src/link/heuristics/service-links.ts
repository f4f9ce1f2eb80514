/** Names by which one service refers to another: settings that hold its address, proxies, and RPC stubs. */
import { heuristic } from './define.ts';

export const TARGET_OPTION = heuristic(
  /^(?:base_?ur[il]|basePath|prefixUrl|ur[il]|host(?:name)?|port|endpoint|address|target|upstream|origin)$/i,
  ['baseURL', 'target'],
  ['data', 'redirectUrl'],
);
export const LINK_OPTION = heuristic(/^(?:links?|transport)$/, ['links'], ['linkText']);
export const SUBGRAPH_LIST = heuristic(/^(?:subgraphs|serviceList)$/, ['subgraphs'], ['services']);
export const PROXY_PACKAGE = heuristic(
  /http-proxy(?:-middleware)?$|^koa2?-prox(?:y|ies)|reply-from$|^hono\/proxy$|^fast-(?:gateway|proxy)/,
  ['http-proxy-middleware', 'express-http-proxy', '@fastify/http-proxy'],
  ['http-proxy-agent', 'proxy-addr'],
);
export const API_CLIENT_FACTORY = heuristic(
  /^(?:create|[A-Z])\w*(?:Client|Api|Sdk|SDK)$|^(?:createClient|initClient|hc|treaty|Configuration|RemoteGraphQLDataSource)$/,
  ['OrdersClient', 'createApiClient'],
  ['getClient', 'URL'],
);
/** For a receiver that could not be resolved. */
export const HTTP_REQUEST = heuristic(
  /(?:http|axios|api|rest)(?:Client|Service|Instance|Ref)?\.(?:get|post|put|patch|delete|request)$/i,
  ['this.httpClient.post'],
  ['cache.get'],
);
export const URL_BUILDER = heuristic(
  /^(?:Number|String|parseInt|encodeURI|join|url_?join|joinUrl|resolve|format|parse|freeze|Request|createChannel)$|(?:Link|Transport)$/i,
  ['urlJoin', 'httpBatchLink'],
  ['findUser'],
);
export const ADDRESS_SETTING_GETTER = heuristic(
  /(?:conf|env|setting|container|registry|discover|consul)[\w.()]{0,40}$|service(?:Url|Address)$/i,
  ['this.configService.get', 'requireEnv', 'getServiceUrl'],
  ['req.get', 'cache.get'],
);
/** Tested on spaced words. `fileUrl` and `user.url` are data, whatever the services are called. */
export const SETTING_NAME = heuristic(
  / (?:config|configuration|conf|cfg|env|envs|environment|settings|services?|svc|server|api|base|host|grpc) /,
  [' auth server url ', ' config auth url '],
  [' file url ', ' user url '],
);
/** A parameter that carries the application's own settings among other things: `ctx.config`, `options.settings`. */
export const APPLICATION_OBJECT = heuristic(
  /^(?:app|application|fastify|c|ctx|context|deps|dependencies|container|cradle|opts|options)$/,
  ['ctx', 'deps'],
  ['tenant', 'req'],
);
export const DATA_READ = heuristic(/^(?:find[A-Z]\w*|query|select|json|exec|lean|first|toArray)$/, ['findOne', 'json'], ['load']);
export const GRPC_PACKAGE = heuristic(/grpc|^@(?:connectrpc|bufbuild)\/connect/, ['@grpc/grpc-js', '@connectrpc/connect'], ['connect']);
export const GRPC_DECORATOR = heuristic(/^Grpc(?:Method|StreamMethod|StreamCall|Service)$/, ['GrpcMethod'], ['GrpcLogger']);
export const GRPC_CREDENTIALS = heuristic(/cred(?:ential)?s$|^create(?:Insecure|Ssl)$/i, ['createInsecure', 'creds'], ['options']);
export const TRPC_CLIENT = heuristic(/^createTRPC(?!Router|Context$)/, ['createTRPCProxyClient', 'createTRPCNext'], ['createTRPCRouter']);
export const TRPC_ADAPTER = heuristic(
  /^@trpc\/server\/adapters\/|^@hono\/trpc-server$|^trpc-koa-adapter$/,
  ['@trpc/server/adapters/express'],
  ['@trpc/server'],
);
export const TOPIC_FIELD = heuristic(/^(?:subject|topic|routingKey)$/, ['subject'], ['queueGroupName']);
export const PUBLISHER_CLASS = heuristic(/(?:Publisher|Producer)$/, ['BasePublisher'], ['PublisherError']);
export const LISTENER_CLASS = heuristic(/(?:Listener|Consumer|Subscriber)$/, ['Listener'], ['ConsumerError']);
