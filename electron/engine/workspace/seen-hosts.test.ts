import { mkdtemp, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { buildHostFacts } from '../../../test/fixtures/site.ts';
import { saveSurveyedHosts, readSurveyedHosts } from './seen-hosts.ts';

let dir: string;
beforeEach(async () => (dir = await mkdtemp(join(tmpdir(), 'barque-seen-'))));
afterEach(() => rm(dir, { recursive: true }));

const surveyed = (host: string, address: string) => ({ host, address, facts: buildHostFacts(host, address) });

it('stores the latest gathered facts of each host that still exists, with mode 0600', async () => {
  expect(await readSurveyedHosts(dir)).toEqual([]);
  await saveSurveyedHosts(
    dir,
    [surveyed('a', '10.0.0.1'), surveyed('b', '10.0.0.2'), surveyed('c', '10.0.0.3')],
    new Set(['a', 'b', 'c']),
  );
  await saveSurveyedHosts(dir, [surveyed('a', '10.0.0.9')], new Set(['a', 'b']));
  expect(await readSurveyedHosts(dir)).toEqual([surveyed('b', '10.0.0.2'), surveyed('a', '10.0.0.9')]);
  expect((await stat(join(dir, 'seen-hosts.json'))).mode & 0o777).toBe(0o600);
});

it('reports a damaged file of host facts, which the next survey replaces', async () => {
  await writeFile(join(dir, 'seen-hosts.json'), '{"hosts":');
  await expect(readSurveyedHosts(dir)).rejects.toMatchObject({ problems: [{ code: 'workspace.broken' }] });
  await saveSurveyedHosts(dir, [surveyed('a', '10.0.0.1')], new Set(['a']));
  expect(await readSurveyedHosts(dir)).toEqual([surveyed('a', '10.0.0.1')]);
});
