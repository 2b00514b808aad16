import { describe, expect, test } from 'vitest';
import { type RankedFile, rankByChange, takeWithin } from './selection.ts';

const upgrade = 'electron/engine/operations/upgrade.test.ts';
const rolling = 'electron/engine/operations/move/rolling.test.ts';
const tcp = 'electron/engine/ssh/tcp.test.ts';
const screens = 'test/e2e/screens.test.ts';
const fixture = 'electron/engine/simulator/practice.fixture.ts';
const graph = new Map([
  [upgrade, [fixture]],
  [rolling, [fixture, 'shared/spec/rules.ts']],
  [screens, ['test/lab/needs.ts']],
  [fixture, ['shared/plan/all.ts']],
  [
    'shared/plan/all.ts',
    [fixture, 'shared/spec/rules.ts', 'shared/operations/upgrade/path.ts', 'shared/operations/move/move.ts'],
  ],
]);
const seconds = { [tcp]: 1, [upgrade]: 20, [rolling]: 30, [screens]: 40 };
const files = (ranked: readonly RankedFile[]): string[] => ranked.map(({ file }) => file);
const select = (...changed: string[]): string[] =>
  files(
    rankByChange(
      Object.entries(seconds).map(([file, time]) => ({ file, changed, seconds: time })),
      graph,
    ),
  );

describe('the slow tests of a change', () => {
  test('are none if only documents, other tests or scenarios changed', () => {
    expect(select('README.md', 'docs/json.md', 'shared/spec/rules.test.ts', 'test/lab/scenarios/upgrade/upgrade.ts')).toEqual([]);
  });

  test('are a changed test file, or those that import changed test code', () => {
    expect(select(rolling)).toEqual([rolling]);
    expect(select('test/lab/needs.ts')).toEqual([screens]);
  });

  test('start with the nearest importer, and end with those that no import connects', () => {
    expect(select('shared/spec/rules.ts')).toEqual([rolling, upgrade, tcp, screens]);
  });

  test('start with the test that is named after the changed feature, though others import it too', () => {
    expect(select('shared/operations/move/move.ts')[0]).toBe(rolling);
    expect(select('renderer/features/upgrade/page.ts')[0]).toBe(upgrade);
  });

  test('start with the tests of a folder in which a file changed that is read and not imported', () => {
    expect(select('test/e2e/golden/page.html')[0]).toBe(screens);
  });

  test('are all, shortest first, if the dependencies changed', () => {
    expect(select('package-lock.json')).toEqual([tcp, upgrade, rolling, screens]);
  });

  test('start with a file that has no known pass, which gets an estimated time', () => {
    const known = { file: tcp, changed: ['electron/engine/ssh/tcp.ts'], seconds: 1 };
    expect(rankByChange([known, { file: screens, changed: undefined, seconds: undefined }], graph)).toEqual([
      { file: screens, distance: 0, seconds: 25, reason: 'no pass is known' },
      { file: tcp, distance: 1, seconds: 1, reason: 'changed: electron/engine/ssh/tcp.ts' },
    ]);
  });
});

test.each([
  [60, 1, ['50', '10']],
  [60, 2, ['50', '40', '10']],
  [45, 4, ['40', '10']],
  [0, 2, []],
])('in %i s, %i workers take the files of %j seconds', (limit, workers, expected) => {
  const ranked = [50, 40, 70, 10].map((time) => ({ file: String(time), seconds: time, distance: 1, reason: '' }));
  expect(files(takeWithin(ranked, limit, workers))).toEqual(expected);
});
