import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { covered, coveredBy, findOutdatedReason } from './covered.ts';
import { newRepository } from './repository.fixture.ts';
import { scenarios } from './scenarios/all.ts';

test('every lab scenario names the code that it covers, and that code exists', () => {
  expect(scenarios.filter(({ name }) => coveredBy(name) === undefined)).toEqual([]);
  const paths = Object.values(covered).flat();
  expect(paths.filter((path) => !existsSync(join(import.meta.dirname, '../..', path.replace('/*.ts', ''))))).toEqual([]);
});

test('a lab result becomes outdated when covered code changes, but not when other code or a test changes', async () => {
  const { cwd, commit } = await newRepository();
  const first = await commit('shared/reports/classic/first.ts');
  const last = { commit: first, date: '2026-01-02', seconds: 1, passed: true, measured: [] };

  await commit('shared/other.ts');
  await commit('shared/reports/classic/first.test.ts');
  expect(findOutdatedReason('classic', last, cwd)).toBeUndefined();
  expect(findOutdatedReason('classic', { ...last, passed: false }, cwd)).toBe('failed');
  expect(findOutdatedReason('classic', { ...last, commit: `${last.commit}+` }, cwd)).toMatch(/not committed/);
  expect(findOutdatedReason('classic', { ...last, commit: '0123abcd' }, cwd)).toBe('this clone does not have 0123abcd');

  await commit('shared/reports/classic/second.ts');
  expect(findOutdatedReason('classic', last, cwd)).toBe('changed: shared/reports/classic/second.ts');
});
