import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Engine, openEngine } from '../../electron/engine/api/engine.ts';
import { meaningOf } from '../../shared/cluster/status.ts';
import { draftOf } from '../../shared/spec/draft/draft-of.ts';
import type { Draft } from '../../shared/spec/draft/draft.ts';
import { specOf } from '../../shared/spec/draft/spec.ts';
import { followed, specIn } from './engine-contract.ts';

const never = new AbortController().signal;
const timeout = 3 * 60_000;
let folder: string;
let engine: Engine;
let dir: string;
const succeeds = async (begun: Promise<{ run: string }>) =>
  expect((await followed(engine.api, dir, (await begun).run)).state).toMatchObject({ status: 'success' });
const apply = async () => succeeds(engine.api['runs.start']({ dir, spec: await specIn(engine.api, dir), accepted: [] }, never));
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'barque-console-'));
  engine = openEngine({ home: join(folder, 'home'), config: join(folder, 'config'), host: 'web', version: '0' });
  dir = (await engine.api['practice.start']({ masters: 1, workers: 1, speed: 1000 }, never)).dir;
  await apply();
}, timeout);
afterAll(async () => {
  await engine.close();
  await rm(folder, { recursive: true, force: true });
});

const pending = async () => (await engine.api['clusters.pending']({ dir }, never)).changes;
const edit = async (change: (draft: Draft) => Draft) =>
  engine.api['clusters.saveDraft']({ dir, draft: change(await engine.api['clusters.draft']({ dir }, never)) }, never);
async function meaning() {
  for await (const item of engine.api['status.look']({ dir }, never)) if (item.type === 'status') return meaningOf(item.status);
  throw new Error('it said nothing');
}

test('discarding brings back a deleted row, from a draft with errors too, and the hosts stay reachable', async () => {
  await edit((draft) => ({ ...draft, nodes: draft.nodes.slice(0, 1) }));
  expect(await pending()).toEqual([{ kind: 'missing-row', node: 'worker-1' }]);
  await edit((draft) => ({ ...draft, more: 'packages: [' }));
  expect((await engine.api['clusters.pending']({ dir }, never)).isInvalid).toBe(true);
  await engine.api['clusters.discard']({ dir }, never);
  expect(await engine.api['clusters.pending']({ dir }, never)).toMatchObject({ changes: [], isInvalid: false });
  expect(await meaning()).toBe('standing');
});

test('a new validity changes no host, and is applied all the same', { timeout }, async () => {
  await edit((draft) => {
    const made = specOf(draft);
    if ('problems' in made) throw new Error(JSON.stringify(made.problems));
    const { certificates } = made.spec;
    const validity = { ...certificates.validity, leaves: 90 };
    return { ...draftOf({ ...made.spec, certificates: { ...certificates, validity } }), bundle: draft.bundle };
  });
  expect(await pending()).toMatchObject([{ path: 'certificates.validity.leaves' }]);
  await apply();
  expect(await pending()).toEqual([]);
});

test('a node has its conditions, system pods and logs', async () => {
  const items: unknown[] = [];
  for await (const item of engine.api['status.node']({ dir, node: 'worker-1', via: 'master-1' }, never)) items.push(item);
  expect(JSON.stringify(items)).toMatch(/"type":"Ready","status":"True".*kube-proxy/);
  const log = engine.api['status.log']({ dir, node: 'nobody', service: 'kubelet' }, never)[Symbol.asyncIterator]();
  await expect(log.next()).rejects.toMatchObject({ problems: [{ code: 'leave.unknown' }] });
});

test('a cluster is shut down until it is seen to work; an outage after that is an outage', { timeout }, async () => {
  await succeeds(engine.api['operations.begin']({ dir, order: { operation: 'shut-down' } }, never));
  expect(await meaning()).toBe('shut-down');
  const host = { dir, host: 'master-1', fault: 'power-off' } as const;
  await engine.api['practice.inject'](host, never);
  await engine.api['practice.mend'](host, never);
  await expect.poll(meaning, { timeout }).not.toBe('shut-down');
  expect((await engine.api['clusters.open']({ dir }, never)).condition).toBeUndefined();
  await engine.api['practice.inject'](host, never);
  expect(await meaning()).toBe('silent');
});
