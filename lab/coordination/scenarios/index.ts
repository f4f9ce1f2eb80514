import type { Scenario } from '../scenario.ts';
import { consulFailingInstance } from './consul-failing-instance.ts';
import { consulSessionTtl } from './consul-session-ttl.ts';
import { etcdCompactedWatch } from './etcd-compacted-watch.ts';
import { etcdStreamDeadline } from './etcd-stream-deadline.ts';
import { leaderOn } from './leader.ts';

/** By the name of their folder in `fixtures/coordination`. */
export const scenarios: Readonly<Record<string, Scenario>> = {
  'consul-failing-instance': consulFailingInstance,
  'consul-session-ttl': consulSessionTtl,
  'etcd-compacted-watch': etcdCompactedWatch,
  'etcd-stream-deadline': etcdStreamDeadline,
  'etcd-leader': leaderOn('etcd'),
  'zookeeper-leader': leaderOn('zookeeper'),
  'consul-leader': leaderOn('consul'),
};
