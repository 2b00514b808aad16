import { mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { contents, parts, smallBundle } from '../bundle.fixture.ts';
import { createSigningKeys, readPrivateKey } from '../signature/keys.ts';
import { signBundle } from '../signature/sign-bundle.ts';
import { joinDelta, writeDelta } from './delta.ts';
import { writeBundle } from './write-bundle.ts';

const options = { signal: new AbortController().signal };
let dir: string;
const at = (name: string) => join(dir, name);
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-delta-'));
  await writeBundle(at('old'), smallBundle(parts.slice(1)), options);
  await writeBundle(at('new'), smallBundle(), options);
  await createSigningKeys(at('ours'));
  await signBundle(at('new'), await readPrivateKey(at('ours.key')), options.signal);
  await writeDelta(at('new'), at('old'), at('delta'), options);
});
afterEach(() => rm(dir, { recursive: true }));

it('a delta bundle omits the blobs of its base, and joining both restores the signed bundle byte for byte', async () => {
  expect((await stat(at('delta'))).size).toBeLessThan(contents.layer.length / 10);
  await joinDelta(at('delta'), at('old'), at('joined'), options);
  expect((await readFile(at('joined'))).equals(await readFile(at('new')))).toBe(true);
});

it('joining a delta bundle refuses a wrong base, a full bundle and a damaged delta, and leaves no file', async () => {
  await writeBundle(at('other'), smallBundle(parts.slice(0, 1)), options);
  await writeFile(
    at('damaged'),
    (await readFile(at('delta'), 'latin1')).replace('kubeadm\nkubeadm', 'kubeadm\nkubeadn'),
    'latin1',
  );
  for (const [delta, base, code] of [
    ['delta', 'other', 'bundle.other-base'],
    ['new', 'old', 'bundle.no-delta'],
    ['damaged', 'old', 'bundle.blob-corrupt'],
  ] as const)
    await expect(joinDelta(at(delta), at(base), at('joined'), options)).rejects.toMatchObject({ problems: [{ code }] });
  expect((await readdir(dir)).filter((name) => name.includes('joined'))).toEqual([]);
});
