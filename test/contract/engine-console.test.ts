import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Engine, openEngine } from '../../electron/engine/api/engine.ts';
import { deriveDisplayState } from '../../shared/cluster/status.ts';
import { specToDraft } from '../../shared/spec/draft/from-spec.ts';
import type { Draft } from '../../shared/spec/draft/draft.ts';
import { draftToSpec } from '../../shared/spec/draft/to-spec.ts';
import { followToEnd, readDraftSpec } from './engine-contract.ts';

const signal = new AbortController().signal;
const timeout = 3 * 60_000;
let folder: string;
let engine: Engine;
let dir: string;
const expectSuccess = async (started: Promise<{ run: string }>) =>
  expect((await followToEnd(engine.api, dir, (await started).run)).state).toMatchObject({ status: 'success' });
const apply = async () =>
  expectSuccess(engine.api['runs.start']({ dir, spec: await readDraftSpec(engine.api, dir), accepted: [] }, signal));
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'barque-console-'));
  engine = openEngine({ home: join(folder, 'home'), config: join(folder, 'config'), host: 'web', version: '0' });
  dir = (await engine.api['practice.start']({ masters: 1, workers: 1, speed: 1000 }, signal)).dir;
  await apply();
}, timeout);
afterAll(async () => {
  await engine.close();
  await rm(folder, { recursive: true, force: true });
});

const listPendingChanges = async () => (await engine.api['clusters.pending']({ dir }, signal)).changes;
const edit = async (change: (draft: Draft) => Draft) =>
  engine.api['clusters.saveDraft']({ dir, draft: change(await engine.api['clusters.draft']({ dir }, signal)) }, signal);
async function readClusterState() {
  for await (const item of engine.api['status.look']({ dir }, signal))
    if (item.type === 'status') return deriveDisplayState(item.status);
  throw new Error('the stream ended without a result');
}

test('discarding pending changes restores a deleted node, even if the draft is invalid, and the hosts stay reachable', async () => {
  await edit((draft) => ({ ...draft, nodes: draft.nodes.slice(0, 1) }));
  expect(await listPendingChanges()).toEqual([{ kind: 'missing-row', node: 'worker-1' }]);
  await edit((draft) => ({ ...draft, more: 'packages: [' }));
  expect((await engine.api['clusters.pending']({ dir }, signal)).isInvalid).toBe(true);
  await engine.api['clusters.discard']({ dir }, signal);
  expect(await engine.api['clusters.pending']({ dir }, signal)).toMatchObject({ changes: [], isInvalid: false });
  expect(await readClusterState()).toBe('running');
});

test('apply stores a new certificate validity although it changes no host', { timeout }, async () => {
  await edit((draft) => {
    const built = draftToSpec(draft);
    if ('problems' in built) throw new Error(JSON.stringify(built.problems));
    const { certificates } = built.spec;
    const validity = { ...certificates.validity, leaves: 90 };
    return { ...specToDraft({ ...built.spec, certificates: { ...certificates, validity } }), bundle: draft.bundle };
  });
  expect(await listPendingChanges()).toMatchObject([{ path: 'certificates.validity.leaves' }]);
  await apply();
  expect(await listPendingChanges()).toEqual([]);
});

test('a node’s details include its conditions and system pods; logs of an unknown node are refused', async () => {
  const items: unknown[] = [];
  for await (const item of engine.api['status.node']({ dir, node: 'worker-1', via: 'master-1' }, signal)) items.push(item);
  expect(JSON.stringify(items)).toMatch(/"type":"Ready","status":"True".*kube-proxy/);
  const request = { dir, node: 'nobody', source: { service: 'kubelet' }, tail: 5, follow: false } as const;
  const log = engine.api['logs.read'](request, signal)[Symbol.asyncIterator]();
  await expect(log.next()).rejects.toMatchObject({ problems: [{ code: 'leave.unknown' }] });
});

test(
  'a cluster is reported as shut down until it runs again; a later outage is not mistaken for a shutdown',
  { timeout },
  async () => {
    await expectSuccess(engine.api['operations.begin']({ dir, order: { operation: 'shut-down' } }, signal));
    expect(await readClusterState()).toBe('shut-down');
    const host = { dir, host: 'master-1', fault: 'power-off' } as const;
    await engine.api['practice.inject'](host, signal);
    await engine.api['practice.mend'](host, signal);
    await expect.poll(readClusterState, { timeout }).not.toBe('shut-down');
    expect((await engine.api['clusters.open']({ dir }, signal)).condition).toBeUndefined();
    await engine.api['practice.inject'](host, signal);
    expect(await readClusterState()).toBe('unresponsive');
  },
);
