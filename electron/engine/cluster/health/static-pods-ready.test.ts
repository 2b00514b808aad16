import { describe, expect, test } from 'vitest';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { staticPodsReady } from './static-pods-ready.ts';

const kubelet = 'https://10.0.0.11:10250';
const pod = (name: string, ready?: string, namespace = 'kube-system') => ({
  metadata: { name, namespace },
  status: { phase: 'Running', ...(ready && { conditions: [{ type: 'Ready', status: ready }] }) },
});
function probe(answer: { status: number; output?: string }) {
  const node = new MemoryNode();
  node.run = () => answer;
  const check = { name: 'static-pods-ready', kubelet, pods: ['etcd-m1', 'kube-apiserver-m1'] } as const;
  return staticPodsReady(node, check).probe(new AbortController().signal);
}
const listing = (items: unknown) => ({ status: 0, output: JSON.stringify({ kind: 'PodList', items }) });

describe('the static pods of a restarted kubelet', () => {
  test('pass once the kubelet itself reports all of them Ready', async () => {
    expect(await probe(listing([pod('etcd-m1', 'True'), pod('kube-apiserver-m1', 'True'), pod('other', 'False')]))).toEqual([]);
  });

  test.each([
    ['has not read its manifests', null],
    ['has not synced the pods', [pod('etcd-m1'), pod('kube-apiserver-m1')]],
    ['is replacing the pods', [pod('etcd-m1', 'False'), pod('kube-apiserver-m1', 'False')]],
    ['has Ready pods of these names in another namespace', [pod('etcd-m1', 'True', 'a'), pod('kube-apiserver-m1', 'True', 'a')]],
  ])('are waited for while the kubelet %s', async (_, items) => {
    expect(await probe(listing(items))).toEqual(['not-ready: etcd-m1', 'not-ready: kube-apiserver-m1']);
  });

  test.each([{ status: 1 }, { status: 0, output: '{"items":[' }])('do not pass without a readable answer: %j', async (answer) => {
    expect(await probe(answer)).toEqual([`no-answer: ${kubelet}`]);
  });
});
