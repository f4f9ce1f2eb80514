import { HOST, PORT, type EditCase } from '../case.ts';

const LDAP_URL = `'ldap://${HOST}:${PORT}'`;

/** Like a provider's model, it passes on its signal. It avoids fetch, whose own limit of 300 s would end the control. */
const MODEL = `import http from 'node:http';
const send = ({ abortSignal }) => new Promise((done, fail) => http.get(url, { signal: abortSignal }, done).on('error', fail));
const model = { specificationVersion: 'v3', provider: 'a', modelId: 'a', supportedUrls: {}, doGenerate: send, doEmbed: send };`;

const GRPC_SERVICE =
  "const service = { get: { path: '/a.A/Get', options: {}, requestSerialize: () => Buffer.from('a'), responseDeserialize: String } };";

function sdk(library: string, imports: string, ...forms: readonly string[]): EditCase {
  return { library, imports, forms };
}

/** Where a timeout bounds one attempt and the default retries take minutes, the form turns them off. */
export const sdkCases: readonly EditCase[] = [
  sdk(
    'web3-1',
    "import Web3 from 'web3';",
    'new Web3(url).eth.getBlockNumber()',
    'new Web3(new Web3.providers.HttpProvider(url)).eth.getBlockNumber()',
  ),
  ...['slack-web-api-7', 'slack-web-api-8'].map((library) =>
    sdk(
      library,
      "import { WebClient } from '@slack/web-api';",
      "new WebClient('t', { slackApiUrl: url, retryConfig: { retries: 0 } }).users.list({})",
    ),
  ),
  sdk('slack-webhook', "import { IncomingWebhook } from '@slack/webhook';", "new IncomingWebhook(url).send('a')"),
  sdk(
    'stripe',
    "import Stripe from 'stripe';",
    "new Stripe('k', { host, port, protocol: 'http', maxNetworkRetries: 0, timeout: 0 }).customers.list()",
  ),
  sdk(
    'googleapis',
    "import { drive, drive_v3 } from '@googleapis/drive';",
    "drive({ version: 'v3', auth: 'k', rootUrl: url }).files.list({}, { rootUrl: url, retry: false })",
    "new drive_v3.Drive({ auth: 'k', rootUrl: url }).files.list({}, { rootUrl: url, retry: false })",
  ),
  {
    library: 'ai-sdk',
    versions: ['6.0.326'],
    imports: `import { generateText, generateObject, embed, embedMany } from 'ai';\n${MODEL}`,
    forms: [
      "generateText({ model, prompt: 'a' })",
      "generateObject({ model, prompt: 'a', output: 'no-schema' })",
      "embed({ model, value: 'a' })",
      "embedMany({ model, values: ['a'] })",
    ],
  },
  sdk(
    'nice-grpc',
    `import { createClient, createChannel } from 'nice-grpc';\n${GRPC_SERVICE}`,
    `createClient(service, createChannel('${HOST}:${PORT}')).get({})`,
  ),
  sdk('elasticsearch-9', "import { Client } from '@elastic/elasticsearch';", "new Client({ node: url }).search({ index: 'a' })"),
  sdk('mailgun', "import Mailgun from 'mailgun.js';", "new Mailgun(FormData).client({ username: 'api', key: 'k', url }).domains.list()"),
  sdk(
    'mailgun-js',
    "import mailgun from 'mailgun-js';",
    ...['mailgun', 'new mailgun'].map(
      (callee) =>
        `${callee}({ apiKey: 'k', domain: 'd', protocol: 'http:', host, port }).messages().send({ from: 'a', to: 'b', text: 'c' })`,
    ),
  ),
  sdk('meilisearch', "import { Meilisearch } from 'meilisearch';", 'new Meilisearch({ host: url }).getIndexes()'),
  sdk('pusher', "import Pusher from 'pusher';", "new Pusher({ appId: '1', key: 'k', secret: 's', host, port }).trigger('a', 'b', {})"),
  sdk('web-push', "import push from 'web-push';", `push.sendNotification({ endpoint: 'https://${HOST}:${PORT}/a' }, null)`),
  sdk('consul', "import Consul from 'consul';", "new Consul({ host, port }).kv.get('a')"),
  {
    library: 'etcd3',
    imports: "import { Etcd3 } from 'etcd3';",
    server: 'etcd',
    forms: ['new Etcd3({ hosts: url })'],
    use: "await subject.watch().key('a').create(); mute(); return await subject.get('a');",
  },
  sdk('ldapjs', "import ldap from 'ldapjs';", `new Promise((done) => ldap.createClient({ url: ${LDAP_URL} }).bind('cn=a', 'b', done))`),
  sdk('ldapts', "import { Client } from 'ldapts';", `new Client({ url: ${LDAP_URL} }).bind('cn=a', 'b')`),
  sdk('svix', "import { Svix } from 'svix';", "new Svix('t', { serverUrl: url }).application.list()"),
  sdk(
    'amqp-connection-manager',
    "import amqp from 'amqp-connection-manager';",
    `amqp.connect('amqp://${HOST}:${PORT}').createChannel({ json: true }).sendToQueue('a', {})`,
  ),
  sdk(
    'graphql-tools-executor-http',
    "import { buildHTTPExecutor } from '@graphql-tools/executor-http'; import { parse } from 'graphql';",
    "buildHTTPExecutor({ endpoint: url })({ document: parse('{ a }') })",
  ),
  sdk('dub', "import { Dub } from 'dub';", "new Dub({ token: 't', serverURL: url }).links.get({ domain: 'd', key: 'k' })"),
  sdk(
    'polar-sdk',
    "import { Polar } from '@polar-sh/sdk';",
    "new Polar({ accessToken: 't', serverURL: url }).checkouts.create({ products: ['p'] })",
  ),
  sdk('unkey-api', "import { Unkey } from '@unkey/api';", "new Unkey({ rootKey: 'k', serverURL: url }).keys.verifyKey({ key: 'k' })"),
  sdk(
    'azure-core',
    "import { createEmptyPipeline, createDefaultHttpClient, createPipelineRequest } from '@azure/core-rest-pipeline';",
    'createEmptyPipeline().sendRequest(createDefaultHttpClient(), createPipelineRequest({ url, allowInsecureConnection: true }))',
  ),
];
