import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { defaultVersion } from '../../shared/catalog/releases.ts';
import { reliabilityOf } from './reliability.ts';
import { pageOf, readResults, readRound } from './results.ts';
import { wholeName } from './round.ts';
import { scenarios } from './scenarios/all.ts';

/** With the names of groups. */
const names = scenarios.flatMap(({ name }) => [name, wholeName(name)]);
const passed = { commit: '0123abcd', date: '2026-01-02', seconds: 600, passed: true, measured: [] };

test('the lab results page shows the recorded results of existing scenarios', async () => {
  const results = readResults();
  expect(Object.keys(results).filter((name) => !scenarios.some((one) => one.name === name))).toEqual([]);
  await expect(pageOf(results, readRound())).toMatchFileSnapshot('../../docs/lab-results.md');
});

test('the default version is one that the lab has deployed', () => {
  const { passed: hasPassed, measured = [] } = readResults()['smoke'] ?? {};
  expect(hasPassed).toBe(true);
  expect(measured.join('\n')).toContain(`deployed ${defaultVersion} `);
});

test('the READMEs state the recorded number of conformance tests', () => {
  const lines = readResults()['conformance-upgraded']?.measured.join('\n') ?? '';
  const [, passing, all] = /(\d+) of (\d+) conformance tests passed/.exec(lines) ?? [];
  expect(readFileSync('README.md', 'utf8')).toContain(`${passing} of Kubernetes' ${all} conformance tests`);
  expect(readFileSync('README.zh-CN.md', 'utf8')).toContain(`${all} 项一致性测试，通过 ${passing} 项`);
});

test('the table of reliability names scenarios that exist, with their results', async () => {
  const page = reliabilityOf(readResults());
  const named = [...page.matchAll(/\| `([\w/-]+)` \|/g)].map(([, name]) => name);
  expect(names).toEqual(expect.arrayContaining(named));
  await expect(page).toMatchFileSnapshot('../../docs/reliability.md');
});

test('the table of reliability shows the longest downtime that a scenario measured', () => {
  const measured = ['away 344 ms at most; 0 of 463 writes failed', 'away 22056 ms at most; 2 of 30 writes failed'];
  const page = reliabilityOf({ members: { ...passed, passed: false, measured } });
  expect(page).toContain('| `members` | **failed** at 0123abcd | 22.1 s |');
  expect(page).toContain('| `power` | not recorded |  |');
});

test("the lab results page has a row with each scenario's last result, and leaves measurements to results.json", () => {
  const result = { commit: '0123abcd', date: '2026-01-02', seconds: 610, passed: false, measured: ['away for <547> ms'] };
  const page = pageOf({ smoke: result });
  expect(page).toMatch(/^\| smoke \| .* \| \*\*failed\*\*, 10 min \| 0123abcd \| 2026-01-02 \|$/m);
  expect(page).toMatch(/^\| stacked \| .* \| {2}\| {2}\| {2}\|$/m);
  expect(page).toContain('(../test/lab/results.json)');
  expect(page).not.toContain('547');
});

test('the reliability table shows a failed part of a scenario, or else the newest', () => {
  const results = { 'members/replace': passed, 'members/resize': { ...passed, commit: '4567cdef', date: '2026-01-03' } };
  expect(reliabilityOf(results)).toContain('| `members` | passed at 4567cdef (part resize) |');
  expect(reliabilityOf({ ...results, 'members/replace': { ...passed, passed: false } })).toContain(
    '| `members` | **failed** at 0123abcd (part replace) |',
  );
});

test('a row of the reliability table that names a part ignores the other parts', () => {
  const rolling = {
    ...passed,
    commit: '4567cdef',
    date: '2026-01-03',
    measured: ['away 344 ms at most; 0 of 463 writes failed'],
  };
  expect(reliabilityOf({ 'move-stacked/power-cut': passed, 'move-stacked/killed': rolling })).toContain(
    '| `move-stacked/power-cut` | passed at 0123abcd |  |',
  );
});

test('the lab results page summarises the latest lab run, and separates missed time budgets from failures', () => {
  const results = {
    renew: { ...passed, missed: ['downtime: 4000 ms, budget 3000 ms'] },
    smoke: passed,
    reset: { ...passed, commit: 'other' },
  };
  const page = pageOf(results, { commit: passed.commit, scenarios: ['smoke', 'renew', 'reset'] });
  expect(page).toContain('2 of 3 scenarios have a result at 0123abcd, in 20 min: 2 passed, 0 failed, 1 missed a time budget.');
  expect(page).toContain('| passed, 10 min, **missed a time budget** |');
  expect(page).toContain('- renew: downtime: 4000 ms, budget 3000 ms');
});
