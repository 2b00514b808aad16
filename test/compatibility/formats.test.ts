import { expect, test } from 'vitest';
import { z } from 'zod';
import { digestOf, formatDigests } from './formats.ts';
import released from './released-formats.json' with { type: 'json' };

// a release calls a file damaged if it knows its version and not its fields
test('a stored format whose fields have changed since the last release has a new version', () => {
  const current = formatDigests();
  const changed = Object.entries(released).filter(([version, digest]) => version in current && current[version] !== digest);
  expect(changed.map(([version]) => version)).toEqual([]);
});

test("a format's digest depends on the values of a field, and not on their order", () => {
  const digest = (...kinds: string[]) => digestOf(z.object({ kind: z.enum(kinds) }));
  expect(digest('node-local', 'lvs')).toBe(digest('lvs', 'node-local'));
  expect(digest('node-local', 'lvs')).not.toBe(digest('lvs'));
});
