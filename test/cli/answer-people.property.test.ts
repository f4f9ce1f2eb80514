import path from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { pageRecord, seenTokens } from '../../checklist/answers/record/index.ts';
import { answersText, SIGNED } from '../support/answer-project.ts';
import { write } from '../support/git-repository.ts';
import { placesOf, placesProject, reviewOf } from '../support/places-project.ts';
import { fallacies, sharingReviews } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const RUNS = Number(process.env.PROPERTY_RUNS ?? 16);
const SEED = Number(process.env.PROPERTY_SEED ?? 213);
const NAMES = ['Ann', 'Bo', 'Cy'];

type Said = Readonly<Record<string, string>>;
type Subject = 'place' | 'G4' | 'meeting' | 'no-timeout' | 'dismiss:no-timeout';

const text = fc.constantFrom('one', 'two');
const assignment = fc.constantFrom<Said>({ owner: 'ops' }, { owner: 'web' }, { due: '2999-01-01' }, { owner: 'ops', due: '2999-02-02' });
const withReason = (key: string, ...values: string[]) =>
  fc.record({ [key]: fc.constantFrom(...values), why: text }, { requiredKeys: [key], noNullPrototype: true });
const person = fc.record({
  // An earlier release wrote no `browser`.
  signs: fc.constantFrom('with a name', 'with a browser', 'with nothing'),
  said: fc.record(
    {
      place: fc.oneof(
        fc.record({ dismissed: text }),
        fc.tuple(fc.constantFrom('critical', 'low'), assignment).map(([severity, more]) => ({ title: 'Half done', severity, ...more })),
      ),
      G4: withReason('rating', 'met', 'partly'),
      meeting: withReason('verdict', 'approved', 'changes required'),
      work: fc.oneof(assignment, fc.record({ dismissed: text })),
    },
    { requiredKeys: ['work'] },
  ),
});

function orders<T>(items: readonly T[]): T[][] {
  return items.length < 2 ? [[...items]] : items.flatMap((item, at) => orders(items.toSpliced(at, 1)).map((rest) => [item, ...rest]));
}

/** An owner counts only while the problem is still among the actions. */
function recordedIn(review: Review): Record<Subject, object | undefined> {
  const [answer] = review.hotspotAnswers ?? [];
  const risk = review.reviewerRisks?.find(({ id }) => id === answer?.risk);
  return {
    place: risk ? { ...risk, title: risk.what } : { dismissed: answer?.why },
    G4: review.guidelines[3].rating,
    meeting: review.conclusion?.meeting,
    'no-timeout': review.actions?.find(({ id }) => id === 'no-timeout'),
    'dismiss:no-timeout': review.triage?.find(({ id, status }) => id === 'no-timeout' && status === 'applied'),
  };
}

const subjectsOf = ({ work, ...others }: Record<string, Said>) =>
  Object.entries({ ...others, [work.dismissed ? 'dismiss:no-timeout' : 'no-timeout']: work }) as [Subject, Said][];

/** They give one field two values, or one finds harmless what the other wants done. */
function contradict(a: Said = {}, b: Said = {}): boolean {
  const areBothGiven = Object.keys(a).length > 0 && Object.keys(b).length > 0;
  return Object.keys(a).some((key) => key in b && a[key] !== b[key]) || (areBothGiven && 'dismissed' in a !== 'dismissed' in b);
}

it("records each person's answer or names it in a conflict, in every order", { timeout: 60_000 + RUNS * 20_000 }, async () => {
  const root = sharingReviews(placesProject());
  const page = await reviewOf(root);
  const seen = seenTokens(page, root);
  const idOf = (subject: Subject) => (subject === 'place' ? placesOf(page)[0].id : subject);
  const downloads = scratch();

  const property = fc.property(fc.array(person, { minLength: 2, maxLength: 3 }), async (people) => {
    const files = people.map(({ signs, said }, index) => {
      const content = {
        page: { repository: page.repository.name },
        by: signs === 'with a name' ? NAMES[index] : '',
        ...(signs === 'with a browser' && { browser: `b${String(index).repeat(16)}` }),
        saved: `2026-02-0${index + 1}T09:00:00.000Z`,
        entries: subjectsOf(said).map(([subject, values]) => ({ id: idOf(subject), ...values, seen: seen(idOf(subject)) })),
      };
      write(downloads, `${index}.json`, JSON.stringify(content));
      return path.join(downloads, `${index}.json`);
    });
    const disagree = people.some((a) =>
      people.some((b) => Object.entries(a.said).some(([key, said]) => contradict(said, (b.said as Record<string, Said>)[key]))),
    );

    for (const order of orders(files)) {
      write(root, 'design-review.yml', SIGNED);
      const { code, stdout, stderr } = await fallacies(root, 'answer', '--json', '--import', ...order);
      expect(code, stdout + stderr).toBe(disagree ? 1 : 0);
      const { conflicts } = JSON.parse(stdout) as { conflicts: { id: string; saved: string }[] };
      const review = await reviewOf(root);
      for (const [subject, values] of people.flatMap(({ said }) => subjectsOf(said))) {
        const isNamed = conflicts.some(
          ({ id, saved }) => idOf(subject).startsWith(id) && Object.values(values).every((value) => saved.includes(`"${value}"`)),
        );
        if (!isNamed) expect(recordedIn(review)[subject], answersText(root)).toMatchObject(values);
      }
      const receipted = pageRecord(review, root).receipts.flatMap(({ refused }) => refused.map(({ id }) => id.slice(0, 8)));
      expect(receipted.sort()).toEqual(conflicts.map(({ id }) => id.slice(0, 8)).sort());
      expect((review.reviewerRisks ?? []).length).toBeLessThan(2);
    }
  });
  await fc.assert(property, { numRuns: RUNS, seed: SEED, endOnFailure: true });
});
