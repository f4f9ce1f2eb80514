import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { FAULTS, SPECIFIC_FAULTS, type FaultCase, type Harm } from '../../lab/faults/case.ts';
import { cases } from '../../lab/faults/cases/index.ts';
import { harmsOf, problemsOf } from '../../lab/faults/judge.ts';
import { NOT_RUN } from '../../lab/faults/not-run.ts';
import { inputsOf, readFaultResult } from '../../lab/faults/results.ts';
import type { Observation, Survived } from '../../lab/faults/trial.ts';
import { subjects } from '../../lab/progress/subjects.ts';
import { cures } from '../../rules/shared/advice/cures.ts';

describe('the table', () => {
  it('has each cure once: in a case or a trial of progress, or in lab/faults/not-run.ts', () => {
    const tried = Object.values(subjects).flatMap(({ texts }) => texts.map((id) => id.replace(/\..*/, '')));
    const run = new Set([...tried, ...Object.values(cases).flatMap((subject) => subject.cures)]);
    expect([...run, ...Object.keys(NOT_RUN)].sort()).toEqual(Object.keys(cures).sort());
  });

  it('has a stored result for each case, and no other', () => {
    const files = readdirSync(new URL('../../lab/faults/results', import.meta.url));
    expect(files.sort()).toEqual(
      Object.keys(cases)
        .map((name) => `${name}.json`)
        .sort(),
    );
  });

  it('has a control for each fault, which shows that the fault is injected', () => {
    // A slow answer harms only code with a timeout, which lab/timeouts runs.
    const faults = [...FAULTS, ...SPECIFIC_FAULTS].filter((fault) => fault !== 'slowAnswer');
    expect(new Set(Object.values(cases).flatMap(({ control }) => control?.fault ?? []))).toEqual(new Set(faults));
  });
});

describe.each(Object.entries(cases))('%s', (name, subject) => {
  it(`was run with today's versions, or needs \`npm run lab -- faults ${name}\``, () => {
    expect(readFaultResult(name).inputs).toEqual(inputsOf(subject));
  });

  it('does no worse after the cure than is stated, and its control fails', () => {
    expect(problemsOf(subject, readFaultResult(name))).toEqual([]);
  });
});

describe('the comparison', () => {
  const well: Survived = { call: 'succeeded', laterCall: 'succeeded', done: 1, repeated: 0, refused: 0 };
  const failed: Survived = { ...well, call: 'rejected', done: 0, refused: 1 };

  it.each<[Observation, Harm]>([
    ['process ended', 'process ends'],
    [{ ...well, call: 'pending' }, 'call hangs'],
    [{ ...well, call: 'rejected' }, 'call fails'],
    [{ ...well, laterCall: 'resolved' }, 'later call fails'],
    [{ ...well, done: 0 }, 'less work done'],
    [{ ...well, repeated: 1 }, 'work repeated'],
    [{ ...well, refused: 1 }, 'more refused requests'],
  ])('finds in %j: %s', (after, harm) => {
    expect(harmsOf(well, after)).toEqual([harm]);
    expect(harmsOf(after, after)).toEqual([]);
  });

  it('accepts an error that was hidden before, and attempts that get the work done', () => {
    expect(harmsOf({ ...failed, call: 'resolved' }, failed)).toEqual([]);
    expect(harmsOf(failed, { ...well, refused: 3 })).toEqual([]);
  });

  const form = () => () => Promise.resolve();
  const subject: FaultCase = { cures: [], packages: [], faults: ['slowCall'], before: form, after: form };
  const unchanged = { inputs: [], before: { slowCall: well }, after: { slowCall: well }, control: { slowCall: well } };

  it('fails a cure that does worse, or was not run', () => {
    expect(problemsOf(subject, { ...unchanged, after: { slowCall: 'process ended' } })).toEqual(['slowCall: process ends']);
    expect(problemsOf(subject, { ...unchanged, after: {} })).toEqual(['slowCall: not run']);
  });

  it('fails a control that does no harm, and a cost that is not seen', () => {
    expect(problemsOf({ ...subject, control: { form, fault: 'slowCall', harm: 'call fails' } }, unchanged)).toHaveLength(1);
    expect(problemsOf({ ...subject, cost: { harms: { slowCall: ['call fails'] }, reason: '' } }, unchanged)).toHaveLength(1);
  });
});
