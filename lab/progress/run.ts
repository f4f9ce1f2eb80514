// `npm run lab -- progress [subject…]`: checks that work which finishes without a cure also finishes with it.
import { missing } from '../daemons/start.ts';
import { startUntilExit } from '../daemons/until-exit.ts';
import { installInto } from '../harness/install.ts';
import { INSTALLED, PINNED } from '../hazards/examples.ts';
import { unguarded } from './forms.ts';
import { subjects, type Subject } from './subjects.ts';
import { trials, type Form, type Trial } from './trials.ts';
import { LIMITER_FOLDER, openWorld, type World } from './world.ts';

export async function main(names: readonly string[]): Promise<number> {
  const unknown = names.filter((name) => !Object.hasOwn(subjects, name));
  const problem =
    unknown.length > 0
      ? `No such subject: ${unknown.join(', ')}. Choose from: ${Object.keys(subjects).join(', ')}.`
      : (missing('postgres') ?? missing('redis'));
  if (problem !== undefined) {
    console.error(problem);
    return 2;
  }
  await Promise.all([installInto(INSTALLED, PINNED), installInto(LIMITER_FOLDER, { 'p-limit': '6.2.0' })]);
  const world = await openWorld(await startUntilExit('postgres'), await startUntilExit('redis'));
  const verdicts: boolean[] = [];
  for (const [name, subject] of Object.entries(subjects)) {
    if (names.length > 0 && !names.includes(name)) continue;
    for (const trial of subject.trials ?? (Object.keys(trials) as Trial[])) verdicts.push(await passes(world, name, subject, trial));
  }
  console.log(`${verdicts.filter(Boolean).length} of ${verdicts.length} trials of progress pass.`);
  return verdicts.every(Boolean) ? 0 : 1;
}

async function passes(world: World, name: string, subject: Subject, trial: Trial): Promise<boolean> {
  const count = (form: Form): Promise<number> => world.countFinished(() => trials[trial].run(world, form));
  const control = await count(subject.control ?? unguarded);
  const cure = await count(subject.cure);
  const wrong = subject.wrong?.trial === trial ? await count(subject.wrong.form) : undefined;
  const cost = subject.costs?.[trial];
  const isAsStated = cost === undefined ? cure === control : cure < control;
  const hasPassed = control === trials[trial].operations && isAsStated && (wrong ?? 0) < control;
  console.log(`${hasPassed ? 'ok' : 'FAILED'} ${name}, ${trial}: ${JSON.stringify({ control, cure, wrong, cost })}`);
  return hasPassed;
}
