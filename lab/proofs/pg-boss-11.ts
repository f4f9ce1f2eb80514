import { proof } from '../harness/proof.ts';
import { deadlines, redelivery, type Library } from './pg-boss.ts';

/** Given to every client, to show that neither count nor delay reaches a job. */
const ignored = { retryLimit: 9, retryDelay: 1 };

export default proof<Library, unknown>({
  install: 'pg-boss',
  versions: ['12.40.0', '11.1.2'],
  with: { '@opentelemetry/api': '1.9.0' },
  deadlines,
  retries: { job: redelivery('job', ignored), queue: redelivery('queue', ignored) },
});
