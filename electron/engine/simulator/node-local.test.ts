import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { haproxyFiles } from '../../../shared/components/endpoint/haproxy.ts';
import { balancer } from '../../../shared/components/endpoint/node-local/balancer.ts';
import { layout } from '../../../shared/model/layout.ts';
import { clusterSpec, type ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { type Practice, practise } from './practise.fixture.ts';

let practice: Practice;
afterEach(() => practice.close());

const serversOn = (host: string): string[] =>
  [...(practice.harm(host).readFile(haproxyFiles(balancer).config) ?? '').matchAll(/^ {4}server ([\d.]+) /gm)].map(
    ([, address = '']) => address,
  );
const hostsOn = (host: string): string[] =>
  [...(practice.harm(host).readFile('/etc/hosts') ?? '').matchAll(/^([\d.]+) kube-api\.internal$/gm)].map(
    ([, address = '']) => address,
  );

it('workers with a load balancer of their own are told of masters that join and leave', async () => {
  practice = await practise(3, 2);
  const all: ClusterSpec = clusterSpec.parse({ ...practice.spec, endpoint: { kind: 'node-local' } });
  const isMaster = ({ roles }: ClusterSpec['nodes'][number]) => roles.includes('master');
  const [one, ...others] = all.nodes.filter(isMaster);
  const workers = all.nodes.filter((node) => !isMaster(node));
  const addressOf = (name: string) => practice.hosts.all.find((host) => host.name === name)?.nodeAddress;
  const expectTold = (masters: readonly (typeof one)[]) => {
    const addresses = masters.map((node) => addressOf(node?.name ?? ''));
    for (const { name } of workers) {
      expect(serversOn(name)).toEqual(addresses);
      expect(hostsOn(name)).toEqual(['127.0.0.1', ...addresses]);
    }
  };

  const small = { ...all, nodes: [one ?? expect.unreachable(), ...workers] };
  expect((await practice.deploy({ spec: small })).result).toMatchObject({ outcome: 'success', problems: [] });
  expectTold([one]);
  expect((await practice.deploy({ spec: small })).changes).toBe(0);

  expect((await practice.deploy({ spec: all })).result).toMatchObject({ outcome: 'success', problems: [] });
  expectTold([one, ...others]);

  const [second, third] = others;
  const left = await practice.operate({ operation: 'leave', nodes: [third?.name ?? ''] }, { spec: all });
  expect(left).toMatchObject({ outcome: 'success', problems: [] });
  expectTold([one, second]);

  // from outside the API has the address of a master, and the first one may leave too
  const handedOver = () => readFile(join(practice.workspace.exports, 'admin.conf'), 'utf8');
  expect(await handedOver()).toContain(`server: https://${addressOf(one?.name ?? '') ?? ''}:6443\n`);
  const gone = await practice.operate({ operation: 'leave', nodes: [one?.name ?? ''] }, { spec: all });
  expect(gone).toMatchObject({ outcome: 'success', problems: [] });
  expect(await handedOver()).toContain(`server: https://${addressOf(second?.name ?? '') ?? ''}:6443\n`);

  const [worker = ''] = workers.map(({ name }) => name);
  const asked = ['--token=none', '--server', 'https://127.0.0.1:6443', 'get', '--raw', '/readyz'];
  const answer = async () => (await practice.run(worker, `${layout.bin}/kubectl`, ...asked)).status;
  expect(await answer()).toBe(0);
  practice.harm(worker).emptyDirectory(layout.staticPods);
  expect(await answer()).toBe(1);
});
