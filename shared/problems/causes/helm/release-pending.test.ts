import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('recognises a release whose last change was cut off', () => {
  const log = 'Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress';
  expect(recognised(log)).toEqual(['release-pending']);
});
