import { expect, test } from 'vitest';
import { mutableSettings } from '../../../../shared/cluster/mutability.ts';
import { coveredElsewhere, fieldGroups, fields } from './fields.ts';

test('every mutable setting has a test case here or in another scenario', () => {
  const cases = new Set(fields.flatMap(({ name }) => name.split(' ')));
  expect(mutableSettings.filter((setting) => !cases.has(setting) && coveredElsewhere[setting] === undefined)).toEqual([]);
});

test('each setting is tested in exactly one sub-scenario', () => {
  const parts = (name: string) => Object.values(fieldGroups).filter((pattern) => pattern.test(name));
  expect(fields.filter(({ name }) => parts(name).length !== 1)).toEqual([]);
});
