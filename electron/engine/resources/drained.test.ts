import { describe, expect, test } from 'vitest';
import type { DrainedResource } from '../../../shared/plan/resources/drained.ts';
import { workloadsAvailable } from '../cluster/health/workloads.ts';
import { HostSpeed } from '../node/host-speed.ts';
import { jsonPath } from '../simulator/kubernetes/json-path.ts';
import { reconcile } from './reconcile.ts';
import { firstProblemOf, createReconcileFixture } from './reconciling.fixture.ts';

const drain: DrainedResource = {
  kind: 'drained',
  node: 'w1',
  losesPods: false,
  isOff: false,
  notesWorkloads: true,
  timeoutSeconds: 600,
};

interface PodOptions {
  readonly ready?: boolean;
  readonly kind?: string;
  readonly uid?: string;
  readonly more?: object;
}

/** A pod of the StatefulSet that its name begins with. */
function pod(name: string, nodeName: string, { ready = true, kind = 'StatefulSet', uid = name, more = {} }: PodOptions = {}) {
  const [app = ''] = name.split('-');
  return {
    metadata: {
      namespace: 'shop',
      name,
      uid,
      labels: { app },
      ownerReferences: [{ kind, name: app, controller: true }],
      ...more,
    },
    spec: { nodeName, restartPolicy: kind === 'Job' ? 'Never' : 'Always' },
    status: { phase: ready ? 'Running' : 'Pending', conditions: [{ type: 'Ready', status: ready ? 'True' : 'False' }] },
  };
}
type Pod = ReturnType<typeof pod>;

/** Fakes a master whose kubectl lists these pods. Each `kubectl drain` calls `evict` with the number of its round. */
function clusterWith(pods: Pod[], evict: (round: number) => { pods?: Pod[]; errors?: string }) {
  const { node, context } = createReconcileFixture();
  node.speed = Object.assign(new HostSpeed(), { pauseMs: () => 0 });
  const state = { pods, replicas: 2, annotation: '', drains: new Array<readonly string[]>() };
  node.run = (argv) => {
    const formatList = (items: object[]) => {
      const format = argv.at(-1) ?? '';
      return {
        status: 0,
        output: format === 'json' ? JSON.stringify({ items }) : jsonPath(format.slice('jsonpath='.length), { items }),
      };
    };
    if (argv.includes('drain')) {
      const { pods: remaining = state.pods, errors } = evict(state.drains.push(argv));
      state.pods = remaining;
      return errors === undefined ? { status: 0 } : { status: 1, errors: `${errors}\n` };
    }
    if (argv.includes('annotate')) state.annotation = argv.at(-1)?.replace('barque-evicted=', '') ?? '';
    if (argv.includes('node')) return { status: 0, output: 'Node true' };
    if (argv.includes('nodes')) return { status: 0, output: `value=${state.annotation}` };
    if (argv.includes('pods'))
      return formatList(state.pods.filter(({ spec }) => argv.at(-1) !== 'json' || spec.nodeName === 'w1'));
    if (argv.includes('poddisruptionbudgets')) return formatList([]);
    return formatList([{ kind: 'StatefulSet', metadata: { namespace: 'shop', name: 'db' }, spec: { replicas: state.replicas } }]);
  };
  const waitsFor = (sharedWith?: string[]) =>
    workloadsAvailable(node, { name: 'workloads-available', node: 'w1', ...(sharedWith && { sharedWith }) }).probe(
      context.signal,
    );
  return { state, waitsFor, drained: () => firstProblemOf(reconcile([drain], context)) };
}

const timedOut = 'error: global timeout reached: 20s';

describe('a drain', () => {
  test('succeeds although a replacement pod that tolerates the cordon is scheduled on the node', async () => {
    const { drained, state } = clusterWith([pod('agent-0', 'w1')], () => ({ pods: [pod('agent-0', 'w1', { uid: 'new' })] }));
    expect([await drained(), state.drains.length]).toEqual(['none', 1]);
  });

  test('does not evict a replacement pod while it waits for another pod', async () => {
    const replacement = pod('agent-0', 'w1', { uid: 'new' });
    const { drained, state } = clusterWith([pod('agent-0', 'w1'), pod('db-0', 'w1')], (round) =>
      round === 1 ? { pods: [replacement, pod('db-0', 'w1')], errors: timedOut } : { pods: [replacement] },
    );
    expect([await drained(), state.drains[1]?.at(-1)]).toEqual(['none', '--pod-selector=app!=agent']);
  });

  test('retries while an eviction webhook fails temporarily', async () => {
    const { drained } = clusterWith([pod('db-0', 'w1')], (round) =>
      round < 100 ? { errors: 'failed calling webhook' } : { pods: [] },
    );
    expect(await drained()).toBe('none');
  });

  test('reports the finalizer of a pod that is stuck terminating', async () => {
    const more = { deletionTimestamp: '2026-03-01T12:00:00Z', finalizers: ['a.io/b'] };
    const { drained } = clusterWith([pod('db-0', 'w1')], () => ({ pods: [pod('db-0', 'w1', { more })], errors: timedOut }));
    expect(await drained()).toMatchObject({ code: 'leave.held-up', params: { pods: ['shop/db-0'], finalizers: ['a.io/b'] } });
  });

  test('fails immediately if a pod has no controller', async () => {
    const { drained, state } = clusterWith([pod('db-0', 'w1', { more: { ownerReferences: [] } })], () => ({}));
    expect([await drained(), state.drains]).toMatchObject([{ code: 'leave.bare-pods' }, []]);
  });
});

describe('after a drain', () => {
  const [other, starting] = [pod('db-1', 'w2'), pod('db-0', '', { ready: false, uid: 'new' })];
  const short = ['fewer-ready: StatefulSet shop/db 1/2'];

  test('a workload is awaited until it has as many Ready pods as before, or was scaled down', async () => {
    const { drained, waitsFor, state } = clusterWith([pod('db-0', 'w1'), other], () => ({ pods: [starting, other] }));
    await drained();
    expect([await waitsFor(), await waitsFor(['w1', 'w2']), await waitsFor(['w1', 'w3'])]).toEqual([short, short, []]);
    state.replicas = 1;
    expect(await waitsFor()).toEqual([]);
    Object.assign(state, { replicas: 2, pods: [pod('db-0', 'w3'), other] });
    expect(await waitsFor()).toEqual([]);
  });

  test('a replica that was broken before is not waited for, nor is a Job', async () => {
    const before = [pod('db-0', 'w1', { ready: false }), other, pod('report-0', 'w1', { kind: 'Job' })];
    const { drained, waitsFor } = clusterWith(before, () => ({
      pods: [starting, other, pod('report-1', 'w2', { kind: 'Job', ready: false })],
    }));
    expect([await drained(), await waitsFor()]).toEqual(['none', []]);
  });

  test('a repeated drain keeps the replica counts from before the first attempt', async () => {
    const { drained, waitsFor, state } = clusterWith([pod('db-0', 'w1'), other], () => ({ pods: [starting, other] }));
    await drained();
    state.pods = [pod('db-0', 'w1', { ready: false, uid: 'back' }), other];
    expect([await drained(), await waitsFor()]).toEqual(['none', short]);
  });

  test('the workload of a custom controller is waited for too', async () => {
    const custom = (name: string, node: string) => pod(name, node, { kind: 'Cluster' });
    const { drained, waitsFor } = clusterWith([custom('pg-1', 'w1'), custom('pg-2', 'w2')], () => ({
      pods: [custom('pg-2', 'w2')],
    }));
    expect([await drained(), await waitsFor()]).toEqual(['none', ['fewer-ready: Cluster shop/pg 1/2']]);
  });
});
