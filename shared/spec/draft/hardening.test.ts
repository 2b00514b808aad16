import { load } from 'js-yaml';
import { expect, test } from 'vitest';
import { emptyDraft } from './draft.ts';
import { readDraftHardening, withHardening } from './hardening.ts';

const strict = (more: string) => withHardening({ ...emptyDraft('prod'), more }, 'strict');

test.each([
  '',
  'hardening: none\n',
  '{ packages: [chrony] }',
  '---\npackages: [chrony]\n',
  '"hardening": none',
  'hardening:\n  none\na: 1',
])('sets the hardening in %j, and keeps the other settings', (more) => {
  expect(readDraftHardening(strict(more))).toBe('strict');
  expect(load(strict(more).more)).toEqual({ ...(more === '' ? {} : (load(more) as object)), hardening: 'strict' });
});

test('preserves comments, and text that is not valid YAML yet', () => {
  expect(strict('# why\npackages: [chrony]\n').more).toContain('# why\n');
  expect(strict('packages: [chr').more).toContain('packages: [chr');
});
