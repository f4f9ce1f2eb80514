import { expect, it } from 'vitest';
import { formIn, programOf } from '../../lab/edits/case.ts';
import { editCases } from '../../lab/edits/cases/index.ts';
import { readResults, verdictOf } from '../../lab/edits/results.ts';
import { rules } from '../../rules/registry.ts';
import { fixedText, sitesIn } from '../support/suggestions.ts';

const requireTimeout = rules.find(({ id }) => id === 'require-timeout');

const forms = editCases.flatMap((editCase) => {
  const recorded = readResults(editCase.library);
  return editCase.forms.map((form) => ({
    title: `${editCase.library}: ${form}`,
    source: programOf(editCase, form),
    results: recorded.filter(({ before }) => before === form),
  }));
});

/** Each recorded run, with the edit that the analyser plans for the same program. */
const runs = forms.flatMap(({ title, source, results }) =>
  results.map((result) => {
    const sites = sitesIn(source, result.dependencies);
    const finding = requireTimeout?.judgeSites(sites, {}).find(({ verdict }) => verdict === 'breaks');
    const site = sites.deadlines.find(({ location }) => location === finding?.location);
    return { title, result, written: formIn(fixedText(source, finding) ?? source), editForm: site?.remedy.editForm };
  }),
);

it('has run every form of lab/edits', () => {
  expect(forms.filter(({ results }) => results.length === 0).map(({ title }) => title)).toEqual([]);
});

it('writes the text that the lab ran', () => {
  for (const { title, result, written } of runs) expect.soft(written, `${title}; see npm run lab -- edits`).toBe(result.after);
});

it('has no edit that hung or was inconclusive', () => {
  for (const { title, result } of runs) expect.soft(['cured', 'no edit'], title).toContain(verdictOf(result));
});

it('lists exactly the cured forms as proven', async () => {
  const cured = runs.flatMap(({ result, editForm }) => (verdictOf(result) === 'cured' ? (editForm ?? []) : []));
  const lines = [
    '// Generated from lab/edits/results by `npx vitest run test/edit/proven-edits.test.ts --update`; do not edit.',
    '',
    '/** The forms of timeout edit that ended a call to a silent server. Any other needs `fix --unsafe`. */',
    'export const provenEdits: ReadonlySet<string> = new Set([',
    ...[...new Set(cured)].sort().map((form) => `  '${form}',`),
    ']);\n',
  ];
  await expect(lines.join('\n')).toMatchFileSnapshot('../../src/catalog/proven-edits.ts');
});
