import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { releaseNames } from '../compatibility/interface.ts';

const changelog = readFileSync('CHANGELOG.md', 'utf8');
const releases = [...changelog.matchAll(/^## (\d+\.\d+\.\d+)(?: \((\w+)\))?$/gm)];

test('the version ends in -dev exactly if the changelog has the heading Unreleased', () => {
  expect(manifest.version).toMatch(/^## Unreleased$/m.test(changelog) ? /^\d+\.\d+\.\d+-dev$/ : /^\d+\.\d+\.\d+$/);
});

test('a release has the latest number in the changelog, and a -dev version a higher one', () => {
  const number = manifest.version.replace(/-dev$/, '');
  const order = Math.sign(number.localeCompare(releases[0]?.[1] ?? '', 'en', { numeric: true }));
  expect(order).toBe(number === manifest.version ? 0 : 1);
});

test('the lock file has the same version', () => {
  const { version } = manifest;
  expect(JSON.parse(readFileSync('package-lock.json', 'utf8'))).toMatchObject({ version, packages: { '': { version } } });
});

test('every recorded release has a number in the changelog', async () => {
  expect(releases.flatMap(([, , commit]) => commit ?? []).sort()).toEqual((await releaseNames()).sort());
});
