import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import settingsSchema from '../../schema/settings.schema.json' with { type: 'json' };
import { answersText } from '../support/answer-project.ts';
import { violations } from '../support/schemas.ts';
import { storedRelease } from './stored-release.ts';

const areValidSettings = new Ajv2020({ strict: false }).compile(settingsSchema);

it.each([
  ['0.2.0', 'shop'],
  ['0.3.0', 'depot'],
  ['0.4.0', 'billing'],
  ['0.5.0', 'billing'],
  ['0.6.0', 'billing'],
  ['0.7.0', 'billing'],
  ['0.8.0', 'billing'],
  ['0.9.0', 'billing'],
])("the files of %s are valid by today's schemas", (version, service) => {
  const { released, releasedCheck, readJson, copyOfService } = storedRelease(version, service);
  expect(violations('findings', releasedCheck)).toEqual([]);
  expect(violations('review', released)).toEqual([]);
  expect(violations('baseline', readJson(`${service}/fallacies-baseline.json`))).toEqual([]);
  expect(violations('answers', parse(answersText(copyOfService())))).toEqual([]);
  expect(areValidSettings(readJson(`${service}/fallacies.config.json`))).toBe(true);
});
