import { expect, test } from 'vitest';
import { formatDigests } from './formats.ts';
import released from './released-formats.json' with { type: 'json' };

// a release calls a file damaged if it knows its version and not its fields
test('a stored format whose fields have changed since the last release has a new version', () => {
  const current = formatDigests();
  const changed = Object.entries(released).filter(([version, digest]) => version in current && current[version] !== digest);
  expect(changed.map(([version]) => version)).toEqual([]);
});
