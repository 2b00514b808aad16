import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { releaseNames } from '../compatibility/interface.ts';

const releases = [...readFileSync('CHANGELOG.md', 'utf8').matchAll(/^## (\d+\.\d+\.\d+)(?: \((\w+)\))?$/gm)];

test('package.json has the number of the latest release in the changelog', () => {
  expect(manifest.version).toBe(releases[0]?.[1]);
});

test('every recorded release has a number in the changelog', async () => {
  expect(releases.flatMap(([, , commit]) => commit ?? []).sort()).toEqual((await releaseNames()).sort());
});
