import { expect, test } from 'vitest';
import { followed } from '../../../../shared/cluster/changeable.ts';
import { elsewhere, fieldGroups, fields } from './fields.ts';

test('every mutable setting has a test case here or in another scenario', () => {
  const cases = new Set(fields.flatMap(({ name }) => name.split(' ')));
  expect(followed.filter((setting) => !cases.has(setting) && elsewhere[setting] === undefined)).toEqual([]);
});

test('each setting is in exactly one part of the scenario', () => {
  const parts = (name: string) => Object.values(fieldGroups).filter((pattern) => pattern.test(name));
  expect(fields.filter(({ name }) => parts(name).length !== 1)).toEqual([]);
});
