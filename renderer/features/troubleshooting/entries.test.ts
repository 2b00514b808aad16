import { expect, test } from 'vitest';
import { findEntries, listEntries } from './entries.ts';

const entry = (id: string) => listEntries('en').find((one) => one.id === id);

test("a problem's troubleshooting entry includes the example that its remedies refer to", () => {
  expect(entry('bundle.untrusted')?.remedies.join()).toContain('shown above');
  expect(entry('bundle.untrusted')?.example?.found).toContain('ed25519:');
});

test("a known cause's troubleshooting entry includes its commands", () => {
  expect(entry('disk-full')?.commands.join()).toContain('df ');
});

test('errors are searched with the synonyms of the handbook', () => {
  expect(findEntries(listEntries('zh'), '硬盘满了').map(({ id }) => id)).toContain('disk-full');
  expect(findEntries(listEntries('zh'), '硬盘 no-such-word')).toEqual([]);
});
