import { expect, test } from 'vitest';
import { certificate, mountingPod, now, observedCluster, observedHost } from '../../../shared/adopt/observed.fixture.ts';
import { findPodsToRestart, type ObservedHost } from '../../../shared/adopt/observed.ts';
import type { AdoptedHost } from '../../../shared/adopt/stored.ts';
import { problem } from '../../../shared/problems/problem.ts';
import type { Node } from '../node/node.ts';
import type { NodeRequest } from '../node/request.ts';
import { planRenewal } from './renew.ts';
import type { AdoptedContext } from './planning.ts';
import { missingMasterProblems } from './restore.ts';
import { findTool } from './restore-tool.ts';

const { signal } = new AbortController();
const adminConf = '/etc/kubernetes/admin.conf';
const otherPods = [
  mountingPod('kube-vip', adminConf),
  mountingPod('agent', '/etc/kubernetes'),
  mountingPod('proxy', '/etc/nginx'),
];

test('a static pod is restarted if it mounts a replaced file, or its directory', () => {
  expect(findPodsToRestart(observedHost('m1', { otherPods }), [adminConf]).map(({ name }) => name)).toEqual([
    'kube-vip',
    'agent',
  ]);
});

/** A host that answers each command with an output, or fails it with undefined, and each read with a text. */
function fakeNode(answer: (command: string) => string | undefined): Node {
  const reply = ({ verb, args, read }: NodeRequest<unknown>) => {
    if (verb === 'clock' || verb === 'facts') return read({ status: 0, output: Buffer.of(), errors: Buffer.of(), at: 0 });
    const output = answer(args.filter((word) => !word.includes('\n')).join(' '));
    return verb === 'read'
      ? Buffer.from(output ?? '')
      : { status: output === undefined ? 1 : 0, output: output ?? '', errors: '' };
  };
  const request = (requests: NodeRequest<unknown>[]) => Promise.resolve(requests.map(reply));
  return { host: 'm1', request, speed: { pauseMs: () => 0, factor: 1 } } as unknown as Node;
}

test('a renewal that ended before it had restarted kube-vip does so, one master at a time, and waits for the endpoint', async () => {
  const container = 'container 50 100 pod kube-vip';
  const hosts = ['m1', 'm2'].map((name) => {
    const renewed = certificate(adminConf, 36_500, { users: ['administrator'], modified: now - 60_000 });
    return observedHost(name, { otherPods, certificates: [renewed] }, container);
  });
  const commands: string[] = [];
  const node = fakeNode((command) => {
    commands.push(command);
    if (command.includes('date')) return '1';
    if (command.includes('barque-probe')) return `${container}\nend`;
    if (command.includes('barque-manifests')) return '/m/vip';
    if (command.startsWith('/m/vip')) return 'spec: { containers: [{ name: kube-vip, image: vip }] }';
    return '';
  });
  const tasks: { line: string; run: () => Promise<unknown> }[] = [];
  const context: Pick<AdoptedContext, 'cluster' | 'nodeOf' | 'task'> = {
    cluster: observedCluster(...hosts),
    nodeOf: () => node,
    task: (name, details, work) => {
      tasks.push({ line: [name, ...details].join(' '), run: () => work(signal) });
      return { kind: 'task', name, details };
    },
  };
  const { steps } = planRenewal(context as AdoptedContext);
  expect(steps.map(({ kind, node: { name }, needs = [] }) => `${kind.title}/${name} after ${needs.join()}`)).toEqual([
    ...['restart/m1 after ', 'await-ready/m1 after restart/m1', 'restart/m2 after await-ready/m1'],
    ...['await-ready/m2 after restart/m2', 'await-endpoint/m1 after await-ready/m2', 'await-endpoint/m2 after await-ready/m2'],
  ]);
  await tasks.find(({ line }) => line === 'restart kube-vip')?.run();
  expect(commands.filter((command) => command.includes('barque-stop'))).toEqual([expect.stringMatching(/ 50 100$/)]);
  expect(steps.at(-1)?.resources).toMatchObject([{ check: { name: 'api-servers-ready', servers: [hosts[1]?.endpoint?.url] } }]);
});

function member(host: ObservedHost) {
  if (host.etcd === undefined) throw new Error('the host has no member');
  return { ...host, etcd: host.etcd };
}

const id = `sha256:${'5e'.repeat(32)}`;

test.each([
  ['its ID, if the image service has renamed it', id],
  ['its name, on a host without crictl', 'registry.k8s.io/etcd:3.6.5-0'],
])('the restore tool’s image is run by %s', async (_, stored) => {
  const shim = 'unix:///run/shim.sock';
  const kubelet = ['unit kubelet.service MainPID=0', `setting kubelet.service --image-service-endpoint=${shim}`];
  const node = fakeNode((command) => {
    if (command.includes('crictl'))
      return stored === id && command.includes(shim) ? JSON.stringify({ status: { id } }) : undefined;
    return command.includes(` ${stored} `) ? '--initial-cluster-token' : undefined;
  });
  const { tool } = await findTool(node, member(observedHost('m1', {}, ...kubelet)), signal);
  expect(tool).toEqual({ name: 'etcdutl', image: stored });
});

test.each<[string, Partial<AdoptedHost>, boolean]>([
  ['a node of unknown role', { name: 'n9' }, true],
  ['a host that the operator has named', { addresses: [] }, true],
  ['a master', { name: 'm9', roles: ['master'] }, true],
  ['a worker', { name: 'w9', roles: ['worker'] }, false],
  ['a removed member in etcd’s database', {}, false],
])('a restore without %s', (_, change, isRefused) => {
  const cluster = observedCluster();
  const entry = { name: '10.0.0.9', address: '10.0.0.9', port: 22, addresses: ['10.0.0.9'], roles: [], ...change };
  const unreachable = [{ entry, problems: [problem('adopt.other-cluster', {})] }];
  expect(missingMasterProblems({ ...cluster, unreachable })).toHaveLength(Number(isRefused));
});
