import { expect, test } from 'vitest';
import { formatTestSummary, type FinishedTest } from './closing-line.ts';

const passed: FinishedTest = { project: 'quick', file: '/a/zip.test.ts', name: 'an archive', state: 'passed' };

test('the test summary counts the tests that ran, and names the missing prerequisites of skipped ones', () => {
  const browser: FinishedTest = { ...passed, project: 'e2e', name: 'the page (needs chromium) > opens', state: 'skipped' };
  expect(
    formatTestSummary([passed, { ...passed, project: 'e2e' }, browser, browser, { ...passed, state: 'skipped' }], 900, true),
  ).toBe(
    'Ran 2 tests in 15 min (1 quick, 1 e2e): all passed. Not run on this machine: 2 without chromium, 1 in zip.test.ts. ' +
      'Real nodes are tested by `npm run test:lab`.',
  );
});

test('the test summary of the quick tests points to the full suite', () => {
  expect(formatTestSummary([passed, passed], 90, true)).toBe(
    'Ran 2 tests in 90 s (2 quick): all passed. None was skipped. All other tests are run by `npm run test:full`. ' +
      'Real nodes are tested by `npm run test:lab`.',
  );
});

test('the test summary reports a failure if a test, a file or a hook failed', () => {
  expect(formatTestSummary([passed, { ...passed, state: 'failed' }], 3, false)).toContain(': 1 failed. None was skipped.');
  expect(formatTestSummary([passed], 3, false)).toContain('the run failed outside of them');
});
