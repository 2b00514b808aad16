import { expect, test } from 'vitest';
import { followed } from '../../../../shared/cluster/changeable.ts';
import { elsewhere, fields } from './fields.ts';

test('each setting that can be changed has a case, or is said to be shown elsewhere', () => {
  const cases = new Set(fields.flatMap(({ name }) => name.split(' ')));
  expect(followed.filter((setting) => !cases.has(setting) && elsewhere[setting] === undefined)).toEqual([]);
});
