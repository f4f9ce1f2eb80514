// Names that order the rows of the inventory, or keep a sentence true.
import { heuristic } from './define.ts';

/** Middleware that decides who is calling, or whether they may. Matched in snake case. */
export const GATEKEEPER = heuristic(
  /(^|[_.])(auth(?!ors?(_|$))\w*|session|jwt|token|api_?key|tenant|(organi[sz]ation|workspace|project)_(middleware|guard)|permissions?|rate_limit\w*|throttl\w+|flags?|maintenance)([_.]|$)/,
  ['get_auth_middleware', 'jwt_strategy.validate'],
  ['load_author', 'can_edit_campaign'],
);
/** A logger, unlike `res` in `res.error(…)`. */
export const LOGGER_NAME = heuristic(/log|console|span|sentry/i, ['req.log.error'], ['res.error']);
/** A call on a router, which has only some of the application's routes. */
export const ROUTER_NAME = heuristic(/rout/i, ['adminRouter.use'], ['app.use']);

/** A call of a cloud service that prepares a place for data, and stores none. */
export const CLOUD_SET_UP = heuristic(/^create\w{0,40}(?:Index|Collection)(?:Command)?$/i, ['createPlaceIndex'], ['createUser']);
export const METRICS_PACKAGE = heuristic(/^prom-client$|telemetry|metrics|statsd/, ['prom-client'], ['promise-retry']);
