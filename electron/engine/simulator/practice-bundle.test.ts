import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { findMissingParts } from '../../../shared/bundle/find.ts';
import { requiredBundleParts } from '../../../shared/needs/required-parts.ts';
import { bundleManifest } from '../../../shared/model/bundle.ts';
import { isPracticeBundle } from '../../../shared/bundle/practice/practice.ts';
import { buildTestSpec } from '../../../test/fixtures/site.ts';
import { openBundle } from '../bundle/bundle.ts';
import { makePracticeBundle } from './practice-bundle.ts';

const { signal } = new AbortController();
let folder: string;
beforeEach(async () => (folder = await mkdtemp(join(tmpdir(), 'barque-practice-'))));
afterEach(() => rm(folder, { recursive: true, force: true }));

describe('the bundle for simulated hosts', () => {
  it('is complete and marked as a practice bundle', async () => {
    await makePracticeBundle(join(folder, 'one'));
    const bundle = await openBundle(join(folder, 'one'), signal);
    expect(isPracticeBundle(bundle.manifest)).toBe(true);
    for (const topology of ['external', 'stacked'] as const)
      expect(
        findMissingParts(
          bundle.manifest,
          requiredBundleParts({ ...buildTestSpec({ topology }), registry: { kind: 'cluster', port: 5000 } }),
        ),
      ).toEqual([]);
    const digests = bundle.manifest.parts.flatMap((part) => [
      part.digest,
      ...(part.kind === 'image' ? part.blobs.map((b) => b.digest) : []),
    ]);
    await bundle.verify(digests, { signal });
  });

  it('is rebuilt if another version of Barque built it with different parts', async () => {
    const path = join(folder, 'one', 'barque.json');
    await makePracticeBundle(join(folder, 'one'));
    const original = await readFile(path, 'utf8');
    const { parts, ...rest } = bundleManifest.parse(JSON.parse(original));
    await writeFile(path, JSON.stringify({ ...rest, parts: parts.filter(({ kind }) => kind !== 'file') }));
    await makePracticeBundle(join(folder, 'one'));
    expect(await readFile(path, 'utf8')).toBe(original);
  });

  it('is reproducible', async () => {
    const buildManifest = async (name: string) => {
      await makePracticeBundle(join(folder, name));
      return readFile(join(folder, name, 'barque.json'), 'utf8');
    };
    expect(await buildManifest('one')).toBe(await buildManifest('two'));
  });
});
