import { expect, test } from 'vitest';
import type { Resource } from '../../../shared/plan/resources/resource.ts';
import { barquePathsIn, foreignLayout } from '../../../test/fixtures/foreign-layout.ts';
import { buildTestSpec } from '../../../test/fixtures/site.ts';
import type { Fleet } from '../hosts/fleet.ts';
import type { Node } from '../node/node.ts';
import { HostSpeed } from '../node/host-speed.ts';
import { collectProbes } from '../resources/diff.ts';
import { observeCluster } from './observe.ts';
import { scanCluster } from './scan/scan-cluster.ts';

/** Records the first requests that `work` sends to a master with a non-default layout. */
async function firstRequests(work: (fleet: Fleet, signal: AbortSignal) => Promise<unknown>): Promise<string[]> {
  const sent: string[] = [];
  const request: Node['request'] = (requests) => {
    sent.push(...requests.flatMap(({ args }) => args));
    return Promise.reject(new Error('recorded'));
  };
  const node: Node = {
    host: 'm1',
    layout: foreignLayout,
    speed: new HostSpeed(),
    request,
    openDial: () => Promise.resolve(undefined),
    close: () => undefined,
  };
  const done = () => Promise.resolve();
  const fleet: Fleet = { nodes: new Map([['m1', node]]), unreachable: [], reconnect: done, close: done };
  await expect(work(fleet, new AbortController().signal)).rejects.toThrow('recorded');
  return sent;
}

test.each(['external', 'stacked'] as const)("querying a master uses that host's own binary paths (%s etcd)", async (topology) => {
  const sent = await firstRequests((fleet, signal) => observeCluster(buildTestSpec({ topology }), fleet, signal));
  // skip the facts probe, which also checks for leftovers of a Barque installation
  const commands = sent.slice(sent.indexOf(foreignLayout.etcdctl));
  expect(commands).toEqual(expect.arrayContaining([foreignLayout.kubectl, `${foreignLayout.kubernetesPki}/apiserver.crt`]));
  expect(barquePathsIn(commands)).toEqual([]);
});

test("the CIS scan reads files from the host's own paths", async () => {
  const sent = await firstRequests((fleet, signal) => scanCluster(buildTestSpec(), fleet, signal));
  expect(sent).toContain(foreignLayout.kubeletConfig);
  expect(barquePathsIn(sent)).toEqual([]);
});

test.each<Resource>([
  { kind: 'drained', node: 'w1', losesPods: false, isOff: false, timeoutSeconds: 60 },
  { kind: 'labels', node: 'w1', labels: {}, taints: [], unwanted: { labels: [], taints: [] } },
  { kind: 'manifest', path: '/run/barque/drill.yaml', content: '' },
  { kind: 'no-containers', but: [] },
  { kind: 'restarted', containers: [{ namespace: 'kube-system' }], watch: '/var/lib/barque/restored' },
  { kind: 'static-pods', node: 'm1', pods: [{ component: 'etcd', watch: [], flags: [] }], graceSeconds: 10, timeoutSeconds: 60 },
])("a $kind resource is queried with the host's own binary paths", (resource) => {
  const probes = collectProbes([resource], foreignLayout);
  expect(JSON.stringify(probes)).toContain('/usr/bin/');
  expect(barquePathsIn(probes)).toEqual([]);
});
