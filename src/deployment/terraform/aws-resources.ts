import { HTTP_API_TIMEOUT_MS, LAMBDA_TIMEOUT_MS, REST_API_TIMEOUT_MS, VISIBILITY_TIMEOUT_MS } from '../aws/defaults.ts';
import { apiRoute, redriveOf, triggerOf } from '../aws/triggers.ts';
import type { GatewayRoute, Queue, Trigger } from '../deployment.ts';
import { environmentOf } from '../environment.ts';
import type { DeclaredFunction } from '../inventory.ts';
import { join } from '../paths.ts';
import { Tree } from '../tree.ts';
import { count, duration } from '../units.ts';
import type { Instance } from './module.ts';

/** Resource types that invoke a function, with the argument that names it. */
const INVOKERS: readonly (readonly [type: string, argument: string, kind: Trigger['kind']])[] = [
  ['aws_lambda_function_url', 'function_name', 'http'],
  ['aws_lb_target_group_attachment', 'target_id', 'http'],
  ['aws_scheduler_schedule', 'target.arn', 'schedule'],
  ['aws_s3_bucket_notification', 'lambda_function.lambda_function_arn', 'storage'],
];

/** The Lambda functions and SQS queues among the resources of one root module. */
export class AwsResources {
  readonly #root: string;
  readonly #all: readonly Instance[];
  #failureTargets: ReadonlySet<string | undefined> | undefined;

  constructor(root: string, all: readonly Instance[]) {
    this.#root = root;
    this.#all = all;
  }

  #ofType(type: string): Instance[] {
    return this.#all.filter(({ block, omitted }) => block.labels[0] === type && !omitted);
  }

  /** The resource that a value belongs to; for an alias, its function. */
  #target(value: Tree): Instance | undefined {
    const owner = ({ content }: Tree): Instance | undefined => this.#all.find(({ id }) => id === content.reference);
    const found = owner(value);
    return found?.block.labels[0] === 'aws_lambda_alias' ? owner(found.body.get('function_name')) : found;
  }

  #referring(type: string, argument: string, target: Instance): Instance[] {
    return this.#ofType(type).filter(
      ({ body, disabled }) => (target.disabled || !disabled) && this.#target(body.get(...argument.split('.')))?.id === target.id,
    );
  }

  lambda(instance: Instance): DeclaredFunction {
    const { body } = instance;
    const name = nameOf(instance, 'function_name');
    const uploaded = this.#target(body.get('s3_key'))?.body.get('source');
    const code = body.get('filename').text ?? uploaded?.text;
    const routes = this.#routes(instance, name);
    return {
      code: code === undefined ? undefined : join(code.startsWith('/') ? '' : this.#root, code),
      handler: body.get('handler'),
      runtime: body.get('runtime').text,
      routes,
      lambda: {
        name,
        format: 'terraform',
        at: body.at,
        timeoutMs: body.get('timeout').factOr(duration, LAMBDA_TIMEOUT_MS),
        deadLetter: this.#failureTarget(instance)?.at,
        environment: environmentOf(body.get('environment', 'variables').entries.filter(([, value]) => value.exists)),
        triggers: [...routes.map(({ at }): Trigger => ({ kind: 'http', at })), ...this.#triggers(instance)],
        ...(instance.disabled && { disabled: true }),
      },
    };
  }

  #failureTarget(lambda: Instance): Tree | undefined {
    const destinations = this.#referring('aws_lambda_function_event_invoke_config', 'function_name', lambda).map(({ body }) =>
      body.get('destination_config', 'on_failure'),
    );
    const config = [lambda.body.get('dead_letter_config'), ...destinations].find((block) => block.presence);
    return config?.get('target_arn').or(config.get('destination'));
  }

  #routes(lambda: Instance, name: string): GatewayRoute[] {
    const route = ({ body }: Instance, path: string | undefined, timeout: number): GatewayRoute =>
      apiRoute(name, body.at, path, body.get('timeout_milliseconds').factOr(count, timeout));
    const http = this.#referring('aws_apigatewayv2_integration', 'integration_uri', lambda).flatMap((integration) => {
      const keys = this.#referring('aws_apigatewayv2_route', 'target', integration).map(({ body }) => body.get('route_key').text);
      return (keys.length > 0 ? keys : [undefined]).map((key) => route(integration, key?.split(' ')[1], HTTP_API_TIMEOUT_MS));
    });
    const rest = this.#referring('aws_api_gateway_integration', 'uri', lambda);
    return [...http, ...rest.map((integration) => route(integration, undefined, REST_API_TIMEOUT_MS))];
  }

  #triggers(lambda: Instance): Trigger[] {
    const mappings = this.#referring('aws_lambda_event_source_mapping', 'function_name', lambda).flatMap(({ body }) => {
      const source = body.get('event_source_arn');
      const type = this.#target(source)?.block.labels[0] ?? source.partialText;
      return triggerOf(body.get('self_managed_event_source').presence ? 'kafka' : type, body.at, {
        source,
        names: body.get('queues').or(body.get('topics')),
        enabled: body.get('enabled'),
        batchWindow: body.get('maximum_batching_window_in_seconds'),
        itemFailures: body.get('function_response_types'),
        retries: body.get('maximum_retry_attempts'),
        recordAge: body.get('maximum_record_age_in_seconds'),
        onFailure: body.get('destination_config', 'on_failure'),
      });
    });
    const rules = this.#referring('aws_cloudwatch_event_target', 'arn', lambda).map(({ body }): Trigger => {
      const isScheduled = this.#target(body.get('rule'))?.body.get('schedule_expression').exists === true;
      return { kind: isScheduled ? 'schedule' : 'event', at: body.at };
    });
    const others = INVOKERS.flatMap(([type, argument, kind]) =>
      this.#referring(type, argument, lambda).map(({ body }) => ({ kind, at: body.at })),
    );
    const topics = this.#referring('aws_sns_topic_subscription', 'endpoint', lambda).flatMap(({ body }) =>
      triggerOf('sns', body.at, { source: body.get('topic_arn') }),
    );
    return [...mappings, ...rules, ...topics, ...others];
  }

  #redrivePolicy(queue: Instance): Tree {
    const [separate] = this.#referring('aws_sqs_queue_redrive_policy', 'queue_url', queue);
    return separate?.conditional ? Tree.unknown(separate.body.at) : (separate ?? queue).body.get('redrive_policy');
  }

  queue(instance: Instance): Queue {
    const { id, body } = instance;
    this.#failureTargets ??= new Set(
      [
        ...this.#ofType('aws_sqs_queue').map((queue) => this.#redrivePolicy(queue).get('deadLetterTargetArn')),
        ...this.#ofType('aws_lambda_function').map((lambda) => this.#failureTarget(lambda)),
      ].map((target) => target?.content.reference),
    );
    return {
      id,
      name: nameOf(instance, 'name'),
      format: 'terraform',
      at: body.at,
      visibilityTimeoutMs: body.get('visibility_timeout_seconds').factOr(duration, VISIBILITY_TIMEOUT_MS),
      ...redriveOf(this.#redrivePolicy(instance)),
      isDeadLetterQueue: this.#failureTargets.has(id),
    };
  }
}

/** The name that a resource is given, or else its label. */
export function nameOf({ body, block, key, id }: Instance, argument: string): string {
  const label = block.labels[1] ?? id;
  const isGeneric = ['this', 'main', 'default'].includes(label);
  return body.get(argument).text ?? key ?? (isGeneric ? id.split('.').at(-3) : undefined) ?? label;
}
