/** Lets two people answer one subject in two browsers, and follows both answers through the imports. */
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser } from 'playwright-core';
import { expect } from 'vitest';
import { answersText } from './answer-project.ts';
import { SUBJECTS, type Subject } from './answer-table.ts';
import { pageMeeting } from './page-meeting.ts';
import { PLAIN_CALLS } from './two-services.ts';

export type Pair = readonly [first: string, second: string];

type Meeting = Awaited<ReturnType<Awaited<ReturnType<typeof pageMeeting>>['join']>>;

const VERDICTS = '#summary td:nth-child(2) .badge';

/** In both orders. */
export function pairsOf(subject: string): readonly Pair[] {
  const names = Object.keys(SUBJECTS[subject].answers);
  return names.flatMap((first) => names.filter((second) => second !== first).map((second) => [first, second] as const));
}

/** Each answer is given once, by a person of its own. Every pair then starts from that browser's storage and saved file. */
export async function expectNoLoss(browser: Browser, subject: string, pairs: readonly Pair[]): Promise<void> {
  const { recorded = [], raised, answers }: Subject = SUBJECTS[subject];
  const names = Object.keys(answers).filter((name) => pairs.flat().includes(name));
  const nameOf = (answer: string): string => `Chair ${String.fromCharCode(65 + names.indexOf(answer))}`;
  const host = await pageMeeting(browser, nameOf(names[0]), { moreCode: PLAIN_CALLS });
  for (const flags of recorded) expect((await host.run(['answer', '--service', 'orders', ...flags, '--by', 'Cy'])).code).toBe(0);
  if (raised) {
    await raised.give(host.page);
    await host.run(await host.save());
  }
  const start = answersText(host.root);
  const reset = (): void => writeFileSync(path.join(host.root, 'design-review.yml'), start);
  await host.open();

  const people = new Map<string, Meeting & { file: string[]; storage: string; verdicts: string[] }>();
  for (const name of names) {
    const meeting = name === names[0] ? host : await host.join(nameOf(name));
    await answers[name].give(meeting.page);
    const [file, verdicts] = [await meeting.save(), await meeting.page.locator(VERDICTS).allInnerTexts()];
    people.set(name, { ...meeting, file, verdicts, storage: await meeting.page.evaluate<string>('JSON.stringify(localStorage)') });
  }

  const seenAlone = new Set<string>();
  for (const [first, second] of pairs) {
    const [one, other, row] = [people.get(first), people.get(second), `${subject}: one ${first}, the other ${second}`];
    const nextPage = async (person: typeof one, restores = true): Promise<string> => {
      if (restores) await person.page.evaluate(`Object.assign(localStorage, ${person.storage}) && 0`);
      await person.open();
      return (await person.page.locator('#conflicts:visible, #leftovers:visible, #save').allInnerTexts()).join('').trim();
    };
    reset();
    expect.soft((await one.run(one.file)).code, row).toBe(0);
    if (!seenAlone.has(first)) {
      seenAlone.add(first);
      expect.soft(answers[first].isIn(await one.review()), `${row}: the first is recorded`).toBe(true);
      expect.soft(await nextPage(one), `${row}: the first is forgotten`).toBe('');
      expect.soft(await one.page.locator(VERDICTS).allInnerTexts(), `${row}: the live verdicts were right`).toEqual(one.verdicts);
    }

    const { code, stdout, stderr } = await other.run(other.file);
    const review = await other.review();
    const notices = await nextPage(other);
    expect.soft(answers[first].isIn(review), `${row}: the first stays`).toBe(true);
    if (code === 0) {
      expect.soft([answers[second].isIn(review), notices], `${row}: the second is recorded`).toEqual([true, '']);
    } else {
      const kept = (/kept:.*/.exec(stdout) ?? [stderr])[0];
      const shown = notices.split('\n').filter((line) => /^(?:Recorded|Withdrawn)/.test(line));
      for (const said of [kept, shown.join('\n')]) {
        expect.soft(said, `${row}: names the answer`).toMatch(answers[first].words);
        expect.soft(String(said.match(/Chair \w|Cy/g)), `${row}: names its author`).toMatch(new RegExp(`^(?:${nameOf(first)},?)+$`));
      }
      const keepers = other.page.locator('#conflicts').getByRole('button', { name: /keep mine/i });
      const count = await keepers.count();
      expect.soft([code, count > 0], `${row}: the second is a conflict\n${notices}`).toEqual([1, true]);
      if (count === 0) continue;
      while ((await keepers.count()) > 0) await keepers.first().click();
      const verdicts = await other.page.locator(VERDICTS).allInnerTexts();
      const again = await other.run(await other.save());
      expect.soft([again.code, answers[second].isIn(await other.review())], `${row}: is kept\n${again.stdout}`).toEqual([0, true]);
      expect.soft(await nextPage(other, false), `${row}: the kept answer is forgotten`).toBe('');
      expect.soft(await other.page.locator(VERDICTS).allInnerTexts(), `${row}: the verdicts after keeping`).toEqual(verdicts);
    }
    expect.soft(await nextPage(one), `${row}: the first does not come back`).toBe('');
  }
}
