/** The clients of AWS SDK v3, grouped by the timeout that suits them and by their default request handler. */
import type { ClientOperation, Condition, Kind } from '../schema.ts';

interface ServiceGroup {
  /** `Lambda` stands for the classes `LambdaClient` and `Lambda`. */
  readonly services: readonly string[];
  /** Names in `deadlines`, for each handler. */
  readonly http1: string;
  readonly http2: string;
  /** The default handler is HTTP/2: always, or outside the versions that `unless` names. */
  readonly http2ByDefault?: { readonly unless?: Condition };
  /** Its own name in `retries`, outside the versions that `unless` names. */
  readonly retries?: { readonly name: string; readonly unless: Condition };
}

const ordinary = { http1: 'client', http2: 'http2' };
const models = { http1: 'models', http2: 'modelsHttp2' };
const since = (client: string, version: string): { readonly unless: Condition } => ({
  unless: { package: `@aws-sdk/client-${client}`, versions: `<${version}` },
});

const groups: Readonly<Record<string, ServiceGroup>> = {
  '': { ...ordinary, services: ['*'] },
  Tables: { ...ordinary, services: ['DynamoDB'], retries: { name: 'tables', ...since('dynamodb', '3.1166.0') } },
  Queues: { ...ordinary, http1: 'queues', services: ['SQS'] },
  Slow: { ...ordinary, http1: 'slow', services: ['S3', 'Glacier', 'RDSData', 'SWF', 'Textract'] },
  Functions: { http1: 'functions', http2: 'functionsHttp2', services: ['Lambda', 'SFN', 'BedrockAgentCore'] },
  Models: { ...models, services: ['SageMakerRuntime'] },
  Streams: { ...ordinary, services: ['Kinesis'], http2ByDefault: {} },
  Conversations: { ...models, services: ['LexRuntimeV2', 'QBusiness', 'TranscribeStreaming', 'SageMakerRuntimeHTTP2'], http2ByDefault: {} },
  Bedrock: { ...models, services: ['BedrockRuntime'], http2ByDefault: since('bedrock-runtime', '3.798.0') },
  // For these two, the oldest version whose source was read. They may have changed handlers earlier.
  Agents: { ...models, services: ['BedrockAgentRuntime'], http2ByDefault: since('bedrock-agent-runtime', '3.1178.0') },
  Speech: { ...ordinary, services: ['Polly'], http2ByDefault: since('polly', '3.1188.0') },
};

/** A handler instance decides the protocol. Plain options go to the service's default handler. */
function constructions({ http1, http2, http2ByDefault, retries }: ServiceGroup, returns: string): readonly ClientOperation[] {
  const client = { is: 'client', options: [0], retry: retries?.name ?? 'client', returns } as const;
  const olderVersions = http2ByDefault?.unless;
  return [
    { ...client, deadline: http2, when: { option: 'requestHandler', ofKind: 'http2Handler' } },
    ...(http2ByDefault ? [{ ...client, deadline: http1, when: { option: 'requestHandler', ofKind: 'handler' } }] : []),
    ...(retries ? [{ ...client, retry: 'client', deadline: http1, when: retries.unless }] : []),
    ...(olderVersions ? [{ ...client, deadline: http1, when: olderVersions }] : []),
    { ...client, deadline: http2ByDefault ? http2 : http1 },
  ];
}

/** The kind of each exported client class. */
export const serviceExports: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries(groups).flatMap(([name, { services }]) =>
    services.flatMap((service): [string, string][] => [
      [`${service}Client`, `${name}Client`],
      [service, `${name}Aggregated`],
    ]),
  ),
);

/** The kinds that `serviceExports` names. */
export const serviceKinds: Readonly<Record<string, Kind>> = Object.fromEntries(
  Object.entries(groups).flatMap(([name, group]): [string, Kind][] => [
    [`${name}Client`, { construct: constructions(group, 'client') }],
    [`${name}Aggregated`, { construct: constructions(group, 'aggregated') }],
  ]),
);
