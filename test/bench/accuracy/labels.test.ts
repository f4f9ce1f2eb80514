import { describe, expect, it } from 'vitest';
import { applyDisputes, indexDisputes } from '../../../bench/accuracy/disputes.ts';
import { readDisputes, readLabelSets, readRepositoryNames } from '../../../bench/accuracy/read-labels.ts';
import { label, labelSet } from './made-up.ts';

const FIELDS = ['repository', 'commit', 'path', 'line', 'endLine', 'rule', 'verdict', 'confidence', 'why'];

describe.each([
  ['the corpus', ''],
  ['more repositories', 'more'],
  ['those that are held out', 'held-out'],
] as const)('the labels of %s', (_, folder) => {
  const sets = readLabelSets(folder);
  const labels = sets.flatMap((set) => set.labels);

  it('have all fields, in order', () => {
    expect(labels.filter((one) => Object.keys(one).join() !== FIELDS.join())).toEqual([]);
  });

  it('name a span, a verdict and a confidence', () => {
    expect(labels.filter(({ line, endLine }) => !(line > 0 && endLine >= line))).toEqual([]);
    expect(labels.filter(({ verdict }) => !['bug', 'ok'].includes(verdict))).toEqual([]);
    expect(labels.filter(({ confidence }) => !['high', 'medium'].includes(confidence))).toEqual([]);
  });

  it('agree in repository and commit within a file', () => {
    for (const set of sets) {
      expect(new Set(set.labels.map(({ repository, commit }) => `${repository} ${commit}`)).size).toBe(1);
      expect(set.commit).toMatch(/^[0-9a-f]{40}$/);
      expect(set.directories.length).toBeGreaterThan(0);
    }
  });

});

it('labels/more holds the development set and no archived repository', () => {
  const labelled = readLabelSets('more').map(({ repository }) => repository);
  expect(labelled.sort()).toEqual(readRepositoryNames('development').sort());
  expect(readRepositoryNames('archived').filter((repository) => labelled.includes(repository))).toEqual([]);
});

it('no repository that is held out is developed on', () => {
  const main = readLabelSets().map(({ repository }) => repository);
  const developed = new Set([...main, ...readRepositoryNames('development'), ...readRepositoryNames('archived')]);
  expect(readLabelSets('held-out').map(({ repository }) => repository).filter((repository) => developed.has(repository))).toEqual([]);
});

it('disputes are about labels of the corpus', () => {
  expect(() => indexDisputes(readDisputes(), readLabelSets())).not.toThrow();
});

describe('a dispute', () => {
  const { repository, path, line, rule } = label();
  const dispute = { repository, path, line, rule, reason: 'a wrapper aborts it', verdict: 'ok' } as const;
  const set = labelSet([label(), label({ line: 20 })]);

  it('gives its label the verdict that we hold, on demand', () => {
    const disputeOf = indexDisputes([dispute], [set]);
    expect(applyDisputes(set, disputeOf).labels.map(({ verdict }) => verdict)).toEqual(['ok', 'bug']);
    expect(set.labels[0]?.verdict).toBe('bug');
  });

  it('about no label is refused', () => {
    expect(() => indexDisputes([{ ...dispute, line: 11 }], [set])).toThrow('no label require-timeout at owner/name src/api.ts:11');
  });
});
