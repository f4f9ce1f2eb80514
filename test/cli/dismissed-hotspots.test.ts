import { describe, expect, it } from 'vitest';
import { openHotspotsOf, type Review } from '../../checklist/index.ts';
import { write } from '../support/git-repository.ts';
import { fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';
import { itemOf, server } from '../system/support.ts';

const FILES = server(
  'api',
  `import Stripe from 'stripe';
const stripe = new Stripe(process.env.KEY, { maxNetworkRetries: 0 });
app.post('/pay', async (req, res) => { res.json(await stripe.charges.create({ amount: 1 })); });
app.post('/transfer', async (req, res) => { res.json(await stripe.transfers.create({ amount: 5 })); });
`,
  { stripe: '17.0.0' },
);
const DISMISS = ['answer', 'double-payment', '--dismiss', 'The gateway drops repeats.'];

/** The decision keeps the payments a problem, although nothing retries them. */
const RECORD = 'version: 1\nby: payments\ndecisions: { keys: { question: Which key, risks: [double-payment] } }\n';
const project = () => scratch({ '.git/': '', 'design-review.yml': RECORD, ...FILES });
const openLines = (review: Review) => openHotspotsOf(review).map(({ location }) => location.start.line);

async function review(root: string): Promise<Review> {
  const result = JSON.parse((await fallacies(root, 'review', '--format', 'json')).stdout) as Review;
  expect(violations('review', result)).toEqual([]);
  return result;
}

describe('the dismissal of a risk', () => {
  it('settles the hotspots at its sites, in the review, answer and init', async () => {
    const root = project();
    const before = await review(root);
    expect(openLines(before)).toEqual([7, 8]);
    await fallacies(root, ...DISMISS);
    const after = await review(root);
    expect(openLines(after)).toEqual([]);
    expect(itemOf(after, '3.4')).toMatchObject({
      verdict: 'accepted',
      sites: { total: 2, accepted: 2 },
      hotspots: [7, 8].map(() => ({ status: 'settled', dismissedBy: 'double-payment' })),
    });
    expect(after.questions.filter(({ hotspots }) => hotspots)).toEqual([]);
    expect((await fallacies(root, 'answer', '--list')).stdout).not.toContain('only once');
    expect((await fallacies(root, 'init', '--print')).stdout).not.toContain('only once');
  });

  it('leaves the hotspot at another site open', async () => {
    const root = project();
    await fallacies(root, ...DISMISS, '--place', 'api/main.js:7');
    expect(openLines(await review(root))).toEqual([8]);
  });

  it('settles nothing while it is proposed or stale', async () => {
    const root = project();
    await fallacies(root, ...DISMISS, '--proposed');
    expect(openLines(await review(root))).toEqual([7, 8]);
    await fallacies(root, 'answer', 'double-payment', '--confirm');
    expect(openLines(await review(root))).toEqual([]);
    write(root, 'api/main.js', FILES['api/main.js']?.replace('amount: 1', 'amount: 2') ?? '');
    expect(openLines(await review(root))).toEqual([7, 8]);
  });

  it('does not overrule a no', async () => {
    const root = project();
    const [first] = openHotspotsOf(await review(root));
    await fallacies(root, 'answer', first?.fingerprint ?? '', '--answer', 'no');
    await fallacies(root, ...DISMISS);
    const after = await review(root);
    expect(after.reviewerRisks).toMatchObject([{ origin: 'hotspot', at: { line: 7 } }]);
    expect(itemOf(after, '3.4')).toMatchObject({ verdict: 'fail', hotspots: [{ status: 'confirmed' }, { status: 'settled' }] });
  });

  it('does not answer another question at the same site', async () => {
    const root = project();
    const others = (await review(root)).systemRisks.map(({ id }) => id).filter((id) => id !== 'double-payment');
    expect((await fallacies(root, 'answer', ...others, '--dismiss', 'Known.')).code).toBe(0);
    expect(openLines(await review(root))).toEqual([7, 8]);
  });
});
