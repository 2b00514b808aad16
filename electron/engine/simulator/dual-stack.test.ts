import { afterEach, expect, it } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import { yaml } from '../../../shared/model/text/yaml.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { type ClusterSpec, clusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { moveRequest } from '../use-cases/move.ts';
import { readRecord } from '../workspace/record.ts';
import { parseSpecOrThrow } from '../workspace/spec-text.ts';
import { type Practice, startPractice } from './practice.fixture.ts';

let practice: Practice;
afterEach(() => practice.close());

const success = { outcome: 'success', problems: [] };
const withNetwork = (network: object, spec = practice.spec): ClusterSpec =>
  clusterSpec.parse({ ...spec, network: { ...spec.network, ...network } });
const deploy = async (spec: ClusterSpec) => expect((await practice.deploy({ spec })).result).toMatchObject(success);
const recorded = async () => (await readRecord(practice.workspace.dir))?.spec ?? expect.unreachable();
const nodeIp = (host: string) => /--node-ip=([^"]+)/.exec(practice.onHost(host).readFile(layout.kubeletFlags) ?? '')?.[1];
const overlayClients = (host: string) =>
  practice
    .onHost(host)
    .firewallRules()
    .filter((rule) => /^udp \d+ .*:/.test(rule));
const refusal = (work: Promise<unknown>) =>
  work.then(
    () => [],
    (error: unknown) =>
      error instanceof ProblemError
        ? error.problems.map(({ code, params }) => `${code} ${String(params['path'])}`)
        : [String(error)],
  );

async function listFindings(spec: ClusterSpec): Promise<string[]> {
  const { health } = await practice.readStatus(spec);
  return (health?.findings ?? []).flatMap(({ severity, problem }) => (severity === 'advice' ? [] : problem.code));
}

it.each(['flannel', 'calico'])(
  '%s: the switch alone deploys a cluster, which grows, shrinks and is reset without traces',
  async (kind) => {
    practice = await startPractice(1, 2, 1000, 'memory');
    for (const { name } of practice.hosts.all) practice.onHost(name).enableFirewall('nftables');
    const before = practice.hosts.all.map(({ name }) => practice.onHost(name).listDiskContents());
    const spec = withNetwork({ dualStack: true, plugin: { kind } });
    await deploy({ ...spec, nodes: spec.nodes.slice(0, 2) });
    const { network } = await recorded();
    expect([nodeIp('worker-1'), network.podSubnetV6]).toEqual(['10.90.1.1,fd00:10:90::101', expect.stringMatching(/^fd.*\/56$/)]);

    // another first node would generate other CIDRs
    const reordered = { ...spec, nodes: spec.nodes.toReversed() };
    await deploy(reordered);
    expect([(await recorded()).network, overlayClients('master-1').length]).toEqual([network, 2]);
    expect(await practice.deploy({ spec: reordered })).toMatchObject({ changes: 0 });
    expect(await listFindings(spec)).toEqual([]);

    await practice.operate({ operation: 'leave', nodes: ['worker-2'] }, { spec });
    expect(overlayClients('master-1')).toEqual([expect.stringContaining('fd00:10:90::101/128')]);
    await practice.operate({ operation: 'reset', cluster: spec.name }, { spec });
    expect(practice.hosts.all.map(({ name }) => practice.onHost(name).listDiskContents())).toEqual(before);
  },
);

it('an IPv4 cluster stays as it is: `false` changes nothing, and `true` is refused', async () => {
  practice = await startPractice(1, 0, 1000, 'memory');
  await deploy(withNetwork({ dualStack: false }));
  expect(JSON.stringify(await recorded())).not.toMatch(/dualStack|V6/);
  expect(await practice.deploy()).toMatchObject({ changes: 0 });
  expect(await refusal(practice.deploy({ spec: withNetwork({ dualStack: true }) }))).toEqual([
    'spec.cannot-change network.dualStack',
  ]);
});

it('a move reads the new IPv6 addresses from the hosts, and keeps the CIDRs', async () => {
  practice = await startPractice(1, 1, 1000, 'memory');
  practice.onHost('master-1').enableFirewall('ufw');
  const spec = withNetwork({ dualStack: true });
  await deploy(spec);
  await practice.workspace.saveSpec(yaml(spec));
  const { network } = await recorded();
  await practice.hosts.readdress(
    new Map(practice.hosts.all.map(({ name, nodeAddress }) => [name, nodeAddress.replace('10.90.', '10.91.')])),
  );

  const context = {
    connectOptions: await practice.connectOptions(),
    maskSecrets: String,
    addToMask: () => undefined,
    who: 'ops',
  };
  const access = { ...context, workspace: practice.workspace, spec, yaml: yaml(spec) };
  const request = await moveRequest(access, { prefixes: ['10.90.0.0/16=10.91.0.0/16'] }, new AbortController().signal);
  expect(await practice.operate(request, { spec })).toMatchObject(success);

  expect([nodeIp('worker-1'), overlayClients('master-1')]).toEqual([
    '10.91.1.1,fd00:10:91::101',
    ['udp 8472 fd00:10:91::101/128'],
  ]);
  const moved = parseSpecOrThrow(await practice.workspace.readSpec());
  expect([(await recorded()).network, await listFindings(moved)]).toEqual([network, []]);
  await deploy(moved);
});

it('a new cluster does not inherit the IPv6 addresses of a lost one', async () => {
  practice = await startPractice(1, 0, 1000, 'memory');
  const spec = withNetwork({ dualStack: true });
  await deploy(spec);
  await practice.onHost('master-1').reinstall();
  await practice.hosts.readdress(new Map([['master-1', '10.90.0.12']]));
  await deploy({ ...spec, nodes: spec.nodes.map((node) => ({ ...node, nodeAddress: '10.90.0.12' })) });
  expect(nodeIp('master-1')).toBe('10.90.0.12,fd00:10:90::c');
});
