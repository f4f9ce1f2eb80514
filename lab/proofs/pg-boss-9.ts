import { proof } from '../harness/proof.ts';
import { deadlines, redelivery, type Library } from './pg-boss.ts';

export default proof<Library>({
  install: 'pg-boss',
  versions: ['9.0.3'],
  deadlines,
  retries: { job: redelivery('job'), client: redelivery('client') },
});
