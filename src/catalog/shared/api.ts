/** Packages with the same API, for facts that span library entries. */
import type { Evidence } from '../schema/evidence.ts';

export const AWS = ['aws-sdk', '@aws-sdk/client-*'];
export const NACOS = ['nacos', 'nacos-naming'];
export const REDIS = ['ioredis', 'iovalkey', 'redis'];
export const ZOOKEEPER = ['node-zookeeper-client', 'zookeeper'];

/** Evidence from one file of a published package. */
export function source(version: string, file: string, says: string): readonly Evidence[] {
  return [{ kind: 'source', version, file, says }];
}
