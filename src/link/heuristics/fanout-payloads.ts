// Where a handler gets its input, and what validates it.
import { heuristic } from './define.ts';

/** Holds the incoming request. */
export const REQUEST_PARAMETER = heuristic(/^_?(req|request|ctx|c)$/, ['req'], ['res']);
/** Registers the handler of a remote procedure. */
export const PROCEDURE_BUILDER = heuristic(/^(mutation|query|action|handler)$/, ['mutation'], ['input']);
/** The first parameter of a GraphQL resolver. */
export const RESOLVER_PARENT = heuristic(/^(_\w*|parent|root|source|obj)$/, ['_', 'parent'], ['args']);
/** Injects the payload. */
export const PAYLOAD_DECORATOR = heuristic(/^(Body|Args?)$/, ['Body'], ['Headers']);
/** The payload of a remote procedure. */
export const PROCEDURE_INPUT = heuristic(/^(input|parsedInput)$/, ['parsedInput'], ['ctx']);
/** Reads the payload of a request. */
export const PAYLOAD_READER = heuristic(/^(json|valid)$/, ['json'], ['header']);
/** A validation schema. */
export const SCHEMA_IMPORT = heuristic(/schema/i, ['orderSchema'], ['orderService']);
/** A call that validates a payload or takes it apart. */
export const PAYLOAD_TRANSFORM = heuristic(
  /(?<!^JSON)\.(keys|values|entries|then|catch|(parse|safeParse|validate|decode)\w*)$/,
  ['schema.parse', 'Object.keys'],
  ['JSON.parse'],
);
/** Limits a length without a preceding `array()`. */
export const ARRAY_CAP_VALIDATOR = heuristic(/^(max[LI]|Array)/, ['ArrayMaxSize'], ['max']);
/** Returns the value that it validates. */
export const VALIDATION_METHOD = heuristic(/^(parse|safeParse|validate|decode)(Async|Sync|Unknown(Sync)?)?$/, ['safeParse'], ['parseInt']);
/** Registers a callback for events. */
export const EVENT_OR_JOB_REGISTRATION = heuristic(/^(on|once|process|subscribe|addListener|addEventListener)$/, ['subscribe'], ['map']);
