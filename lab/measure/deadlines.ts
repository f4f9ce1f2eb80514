import type { Daemon } from '../daemons/start.ts';
import { atPath, merge } from '../harness/option-path.ts';
import type { DeadlineProof, OptionProof, Packages } from '../harness/proof.ts';
import type { Finding } from '../harness/result.ts';
import type { Watched } from '../harness/watchdog.ts';
import { SOON, type Tried } from './coverage.ts';
import { decisive, ofDefault, ofOption } from './shows.ts';
import { Trials } from './trial.ts';

type Found = readonly [id: string, finding: Finding & { readonly inferred?: string }];

/** The default and each option of one deadline. */
export async function measureDeadline<Library, With>(
  name: string,
  packages: Packages<Library, With>,
  proof: DeadlineProof<Library, With>,
  daemon?: Daemon,
): Promise<Found[]> {
  const trials = new Trials(packages, proof, daemon);
  const first: Found = [`deadlines.${name}.byDefault`, await measureDefault(trials, packages, proof)];
  const options = Object.entries(proof.options ?? {}).map(async ([path, option]): Promise<Found> => [
    `deadlines.${name}.options[${path}]`,
    await measureOption(trials, path.replace(/@(call|client)$/, ''), option),
  ]);
  return [first, ...(await Promise.all(options))];
}

const NOTHING = { options: {}, value: undefined };

async function measureDefault<Library, With>(
  trials: Trials<Library, With>,
  packages: Packages<Library, With>,
  { call, patience, reads }: DeadlineProof<Library, With>,
): Promise<Found[1]> {
  const [silent, mute] = await Promise.all([trials.silent(NOTHING, call, patience), trials.mute(NOTHING, call, patience)]);
  return found(packages, { silent, ...(mute && { mute }) }, reads);
}

/** The default alone, with a patience that most defaults do not outlast. What it covers shows in a body that stalls and one that drips. */
export async function measureLong<Library, With>(
  packages: Packages<Library, With>,
  proof: DeadlineProof<Library, With>,
  patience: number,
  daemon?: Daemon,
): Promise<Found[1]> {
  const trials = new Trials(packages, proof, daemon);
  const longest = Math.max(patience, proof.patience ?? 0);
  const [silent, mute, cut, bodies] = await Promise.all([
    trials.silent(NOTHING, proof.call, longest),
    trials.mute(NOTHING, proof.call, longest),
    trials.cut(NOTHING, longest),
    trials.bodies(NOTHING, proof.call, longest),
  ]);
  return found(packages, { silent, ...(mute && { mute }), ...(cut && { cut }), ...bodies }, proof.reads);
}

function found<Library, With>(packages: Packages<Library, With>, tried: Tried, reads: DeadlineProof<Library, With>['reads']): Found[1] {
  const { ms = 0, error } = decisive(tried) ?? {};
  if (ms < SOON) throw new Error(`the call ended at once: ${error ?? 'it resolved'}`);
  const told = reads?.(packages);
  const measured = { ...tried, ...(reads && { reads: typeof told === 'number' ? told : String(told) }) };
  const shows = ofDefault(measured);
  return { kind: 'default', shows, measured, ...(!shows.ends && { inferred: `that it goes on after ${ms} ms as it did until then` }) };
}

async function measureOption<Library, With>(
  trials: Trials<Library, With>,
  path: string,
  option: OptionProof<Library, With>,
): Promise<Found[1]> {
  const { value, via, beside = {}, off } = typeof option === 'object' ? option : { value: option };
  const given = (one: unknown): { options: Readonly<Record<string, unknown>>; value: unknown } => {
    const fresh: unknown = typeof one === 'function' ? (one as () => unknown)() : one;
    return { options: merge(beside, atPath(path, fresh)), value: fresh };
  };
  const values = off ?? (typeof value === 'number' ? [0] : []);
  const tried = trials.all(given(value), via);
  const trialsOff = values.map(async (one): Promise<[string, Watched]> => [
    String(one),
    (await trials.mute(given(one), via)) ?? (await trials.silent(given(one), via)),
  ]);
  const offMeasured = Object.fromEntries(await Promise.all(trialsOff));
  const measured = {
    value: typeof value === 'function' ? 'made for each call' : JSON.stringify(value),
    ...(await tried),
    ...(values.length > 0 && { off: offMeasured }),
  };
  return { kind: 'option', shows: ofOption(measured), measured };
}
