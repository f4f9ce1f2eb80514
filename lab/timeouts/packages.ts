/** The packages that the forms run with. An alias gives a second version of a package. */
import path from 'node:path';
import { folderOf, installInto } from '../harness/install.ts';

const COMMON = {
  '@aws-sdk/client-s3': '3.1199.0',
  '@aws-sdk/client-sqs': '3.1193.0',
  '@google/generative-ai': '0.24.1',
  '@googleapis/calendar': '20.0.1',
  '@octokit/graphql': '9.0.7',
  '@octokit/request': '10.0.20',
  '@slack/web-api': '7.19.0',
  '@smithy/node-http-handler': '4.14.3',
  '@supabase/supabase-js': '2.109.0',
  '@upstash/redis': '1.41.1',
  axios: '1.23.0',
  bullmq: '5.81.6',
  'bullmq-6': 'npm:bullmq@6.9.0',
  got: '14.6.6',
  ioredis: '5.11.1',
  'ioredis-6': 'npm:ioredis@6.2.0',
  knex: '3.3.0',
  mongodb: '4.12.1',
  mongoose: '6.8.4',
  mysql2: '3.27.0',
  'node-fetch': '3.3.2',
  'node-fetch-2': 'npm:node-fetch@2.7.0',
  octokit: '5.0.7',
  'octokit-rest-18': 'npm:@octokit/rest@18.12.0',
  pg: '8.23.1',
  'pg-promise': '12.7.1',
  postgres: '4.4.0',
  redis: '6.4.0',
  'redis-4': 'npm:redis@4.7.1',
  replicate: '1.4.0',
  request: '2.88.2',
  resend: '6.45.0',
  sequelize: '6.37.8',
  soap: '1.14.0',
  typeorm: '1.1.4',
} as const;

/** Only the forms that run before a release need these. */
const OTHERS = {
  '@aws-sdk/client-bedrock-runtime': '3.1197.0',
  '@aws-sdk/client-dynamodb': '3.1189.0',
  '@aws-sdk/client-kinesis': '3.1186.0',
  '@aws-sdk/client-lambda': '3.1184.0',
  '@aws-sdk/client-ssm': '3.1184.0',
  '@aws-sdk/lib-storage': '3.1193.0',
  '@azure/core-rest-pipeline': '1.24.0',
  '@elastic/elasticsearch': '9.4.3',
  '@graphql-tools/executor-http': '3.6.2',
  '@grpc/grpc-js': '1.14.7',
  '@grpc/proto-loader': '0.8.0',
  '@hapi/wreck': '18.1.3',
  '@hey-api/client-axios': '0.9.1',
  '@keyv/redis': '6.3.0',
  '@libsql/client': '0.18.0',
  '@linear/sdk': '98.0.0',
  '@mikro-orm/core': '6.6.16',
  '@mikro-orm/postgresql': '6.6.16',
  '@mollie/api-client': '4.6.0',
  '@neondatabase/serverless': '1.2.2',
  '@nestjs/axios': '4.0.1',
  '@nestjs/common': '11.1.9',
  '@nestjs/core': '11.1.9',
  '@nestjs/microservices': '11.1.9',
  '@octokit/rest': '22.0.1',
  '@ory/client': '1.22.66',
  '@polar-sh/sdk': '0.49.0',
  '@prisma/adapter-pg': '7.10.1',
  '@sendgrid/mail': '8.1.6',
  '@slack/webhook': '8.0.2',
  '@socket.io/redis-adapter': '8.3.0',
  '@socket.io/redis-emitter': '5.1.0',
  '@socket.io/redis-streams-adapter': '0.3.1',
  '@unkey/api': '2.5.1',
  '@whatwg-node/fetch': '0.10.13',
  ai: '6.0.326',
  'amqp-connection-manager': '5.0.0',
  amqplib: '0.10.9',
  'axios-0': 'npm:axios@0.21.4',
  bull: '4.16.5',
  'cache-manager': '8.0.1',
  'connect-redis': '11.0.0',
  consul: '2.0.1',
  'cross-fetch': '4.1.0',
  dockerode: '5.0.1',
  'drizzle-orm': '0.45.4',
  dub: '0.73.5',
  etcd3: '1.1.2',
  express: '5.1.0',
  'express-http-proxy': '2.1.2',
  'express-session': '1.19.0',
  'fetch-retry': '6.0.0',
  'follow-redirects': '1.16.3',
  gaxios: '7.3.1',
  'got-11': 'npm:got@11.8.6',
  graphql: '16.11.0',
  'http-proxy-middleware': '3.0.11',
  'ioredis-4': 'npm:ioredis@4.31.0',
  iovalkey: '0.3.3',
  'isomorphic-fetch': '3.0.0',
  'isomorphic-unfetch': '4.0.2',
  kafkajs: '2.2.4',
  keyv: '6.3.0',
  ky: '2.1.0',
  'ky-1': 'npm:ky@1.14.3',
  ldapjs: '3.0.7',
  ldapts: '8.2.0',
  lightning: '11.1.0',
  'mailgun-js': '0.22.0',
  'mailgun.js': '14.0.1',
  'make-fetch-happen': '15.0.6',
  meilisearch: '0.62.0',
  needle: '3.5.0',
  'nice-grpc': '2.1.14',
  'node-fetch-native': '1.6.7',
  'node-telegram-bot-api': '0.67.0',
  ofetch: '1.5.1',
  openai: '6.49.0',
  phin: '3.7.1',
  'postman-request': '2.88.1-postman.42',
  pusher: '5.3.4',
  'redis-3': 'npm:redis@3.1.2',
  'reflect-metadata': '0.2.2',
  requestretry: '8.0.0',
  rxjs: '7.8.2',
  'slack-8': 'npm:@slack/web-api@8.2.0',
  'socket.io': '4.8.4',
  stripe: '17.7.0',
  svix: '1.99.1',
  undici: '6.22.0',
  'web-push': '3.6.7',
  web3: '1.10.4',
  ws: '8.23.4',
  zod: '4.1.13',
} as const;

/** Their peers conflict with those of the newer versions. */
const APART = { 'keyv-redis-5': 'npm:@keyv/redis@5.1.6' } as const;

export type PackageName = keyof typeof COMMON | keyof typeof OTHERS | keyof typeof APART;

const PINNED: Readonly<Record<PackageName, string>> = { ...COMMON, ...OTHERS, ...APART };

export const COMMON_FOLDER: string = folderOf('timeouts', 'pinned');
/** Nested, so that its packages find their peers among the common ones. */
const OTHERS_FOLDER = path.join(COMMON_FOLDER, 'others');
const APART_FOLDER = folderOf('timeouts', 'apart');

export async function installPackages(names: readonly PackageName[]): Promise<void> {
  await installInto(COMMON_FOLDER, COMMON);
  if (names.some((name) => name in OTHERS)) await installInto(OTHERS_FOLDER, OTHERS);
  if (names.some((name) => name in APART)) await installInto(APART_FOLDER, APART);
}

export function installedAt(name: PackageName): string {
  if (name in APART) return path.join(APART_FOLDER, 'node_modules', name);
  return path.join(name in COMMON ? COMMON_FOLDER : OTHERS_FOLDER, 'node_modules', name);
}

/** The published name and version, also of an alias. */
export function dependencyOf(name: PackageName): readonly [name: string, version: string] {
  const [, published = name, version = PINNED[name]] = /^npm:(.+)@(.+)$/.exec(PINNED[name]) ?? [];
  return [published, version];
}
