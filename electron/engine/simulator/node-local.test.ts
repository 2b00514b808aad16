import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { haproxyFiles } from '../../../shared/components/load-balancer/haproxy.ts';
import { balancer } from '../../../shared/components/endpoint/node-local/balancer.ts';
import { layout } from '../../../shared/model/layout.ts';
import { clusterSpec, type ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { type Practice, startPractice } from './practice.fixture.ts';

let practice: Practice;
afterEach(() => practice.close());

const readBackends = (host: string): string[] =>
  [...(practice.onHost(host).readFile(haproxyFiles(balancer).config) ?? '').matchAll(/^ {4}server ([\d.]+) /gm)].map(
    ([, address = '']) => address,
  );
const readHostsEntries = (host: string): string[] =>
  [...(practice.onHost(host).readFile('/etc/hosts') ?? '').matchAll(/^([\d.]+) kube-api\.internal$/gm)].map(
    ([, address = '']) => address,
  );

it('updates the workers’ node-local load balancers when masters are added and removed', async () => {
  practice = await startPractice(3, 2);
  const all: ClusterSpec = clusterSpec.parse({ ...practice.spec, endpoint: { kind: 'node-local' } });
  const isMaster = ({ roles }: ClusterSpec['nodes'][number]) => roles.includes('master');
  const [first, ...others] = all.nodes.filter(isMaster);
  const workers = all.nodes.filter((node) => !isMaster(node));
  const findAddress = (name: string) => practice.hosts.all.find((host) => host.name === name)?.nodeAddress;
  const expectBackends = (masters: readonly (typeof first)[]) => {
    const addresses = masters.map((node) => findAddress(node?.name ?? ''));
    for (const { name } of workers) {
      expect(readBackends(name)).toEqual(addresses);
      expect(readHostsEntries(name)).toEqual(['127.0.0.1', ...addresses]);
    }
  };

  const small = { ...all, nodes: [first ?? expect.unreachable(), ...workers] };
  expect((await practice.deploy({ spec: small })).result).toMatchObject({ outcome: 'success', problems: [] });
  expectBackends([first]);
  expect((await practice.deploy({ spec: small })).changes).toBe(0);

  expect((await practice.deploy({ spec: all })).result).toMatchObject({ outcome: 'success', problems: [] });
  expectBackends([first, ...others]);

  const [second, third] = others;
  const removal = await practice.operate({ operation: 'leave', nodes: [third?.name ?? ''] }, { spec: all });
  expect(removal).toMatchObject({ outcome: 'success', problems: [] });
  expectBackends([first, second]);

  // the exported kubeconfig names one master, so it must change when that master is removed
  const readExportedKubeconfig = () => readFile(join(practice.workspace.exports, 'admin.conf'), 'utf8');
  expect(await readExportedKubeconfig()).toContain(`server: https://${findAddress(first?.name ?? '') ?? ''}:6443\n`);
  const firstRemoval = await practice.operate({ operation: 'leave', nodes: [first?.name ?? ''] }, { spec: all });
  expect(firstRemoval).toMatchObject({ outcome: 'success', problems: [] });
  expect(await readExportedKubeconfig()).toContain(`server: https://${findAddress(second?.name ?? '') ?? ''}:6443\n`);

  const [worker = ''] = workers.map(({ name }) => name);
  const args = ['--token=none', '--server', 'https://127.0.0.1:6443', 'get', '--raw', '/readyz'];
  const probe = async () => (await practice.run(worker, `${layout.bin}/kubectl`, ...args)).status;
  expect(await probe()).toBe(0);
  practice.onHost(worker).emptyDirectory(layout.staticPods);
  expect(await probe()).toBe(1);
});
