import { asClause, cures } from '../shared/advice/cures.ts';
import { defineRule } from '../shared/core/define-rule.ts';
import { judgeUsage } from '../shared/judges/usage.ts';

export type MessageId = 'unlimited' | 'bodyLimitOff';

const GROWTH = 'As the data grows, the request slows down and may fail.';
export const TRUNCATION = 'Supabase silently omits the rows beyond its maximum, which is 1000 by default.';

export default defineRule<object, MessageId>({
  id: 'no-unbounded-read',
  description: 'Disallow reads of unlimited size while a request is served.',
  question: 'Does every list that a request reads have a limit?',
  fallacy: 'bandwidth is infinite',
  severity: 'medium',
  preset: 'strict',
  items: ['2.2'],
  messages: {
    unlimited: {
      what: '`{what}` reads an unlimited number of records during a request.',
      why: '{harm}',
      fix: '{advice}.',
    },
    bodyLimitOff: {
      what: '`{what}` allows a response of any size.',
      why: 'One large response can exhaust the memory of the process.',
      fix: cures.boundedRead.variants.body,
    },
  },
  judge: (sites) =>
    sites.bulkReads.map((site) => {
      const data = { harm: site.capped ? TRUNCATION : GROWTH };
      return judgeUsage({ advice: asClause(cures.boundedRead.fix), ...site, data }, 'limited', 'it has a limit, or is read in parts');
    }),
});
