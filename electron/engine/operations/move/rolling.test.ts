import { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { type RotationPhase, rotationPhases } from '../../../../shared/cluster/certificates/ca-change.ts';
import { keepalivedPaths } from '../../../../shared/components/endpoint/keepalived/keepalived.ts';
import { layout } from '../../../../shared/model/layout.ts';
import { yaml } from '../../../../shared/model/text/yaml.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import { type ClusterSpec, clusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { DAY } from '../../secrets/pki/certificate.ts';
import { setCaExpiry } from '../../simulator/ca-expiry.fixture.ts';
import { createSentinel, kubectl, readClusterView } from '../../simulator/cluster-view.fixture.ts';
import { listInterruptedSteps, runWithInterruptions } from '../../simulator/interrupted.fixture.ts';
import { type OperateOptions, type Practice, startPractice } from '../../simulator/practice.fixture.ts';
import { type ClusterOptions, savedCluster } from '../../simulator/saved-cluster.fixture.ts';
import { type MoveInput, moveRequest } from '../../use-cases/move.ts';
import { parseSpecOrThrow } from '../../workspace/spec-text.ts';
import { listChangingSteps } from '../deployment.ts';
import { applyAndList, readOutdated } from '../apply/updates.fixture.ts';

let practice: Practice;
afterEach(() => practice.close());

const { signal } = new AbortController();
const success = { outcome: 'success', problems: [] };
const [oldVip, newVip] = ['10.90.0.10', '10.90.0.99'];

async function start(options?: ClusterOptions): Promise<void> {
  const saved = await savedCluster(3, 2, options);
  practice = saved.practice;
  await practice.workspace.saveSpec(yaml(saved.spec));
  await createSentinel(practice, 'master-1');
}

async function deployWith(settings: object, masters = 3, deployedMasters = masters): Promise<void> {
  practice = await startPractice(masters, 1, 1000, 'memory');
  const nodes = practice.spec.nodes.filter((_, index) => index < deployedMasters || index >= masters);
  const document = { ...practice.spec, ...settings, nodes };
  await practice.workspace.saveSpec(yaml(document));
  expect((await practice.deploy({ spec: clusterSpec.parse(document) })).result).toMatchObject(success);
}

const currentSpec = async (): Promise<ClusterSpec> => parseSpecOrThrow(await practice.workspace.readSpec());

const reboot = (addresses: Readonly<Record<string, string>>) =>
  practice.hosts.readdress(new Map(Object.entries(addresses)), { keepsOthersRunning: true });

async function move(input: MoveInput = {}, options: OperateOptions = {}) {
  const spec = await currentSpec();
  const context = {
    connectOptions: await practice.connectOptions(),
    maskSecrets: String,
    addToMask: () => undefined,
    who: 'ops',
  };
  const request = await moveRequest({ ...context, workspace: practice.workspace, spec, yaml: yaml(spec) }, input, signal);
  return practice.operate(request, { spec, ...options });
}

const refusals = (work: Promise<unknown>) =>
  work.then(
    () => [],
    (error: unknown) => (error instanceof ProblemError ? error.problems.map(({ code }) => code) : [String(error)]),
  );

async function listFindings(): Promise<string[]> {
  const { health } = await practice.readStatus(await currentSpec());
  return (health?.findings ?? []).flatMap(({ severity, problem }) =>
    severity === 'advice' && !problem.code.startsWith('drift.') ? [] : `${problem.host ?? ''} ${problem.code}`.trim(),
  );
}

async function expectHealthy(): Promise<void> {
  expect(await listFindings()).toEqual([]);
  expect(await practice.deploy({ spec: await currentSpec() })).toMatchObject({ result: success, changes: 0 });
}

/** The files on the hosts that name this address, without history. */
const listFilesWith = (address: string): string[] =>
  practice.hosts.all.flatMap(({ name }) =>
    practice
      .onHost(name)
      .listDiskContents()
      .map((line) => line.split(' ')[0] ?? '')
      .filter((path) => !/\/(before|backups|commands)\//.test(path))
      .filter((path) => new RegExp(`${address}(?!\\d)`).test(practice.onHost(name).readFile(path) ?? ''))
      .map((path) => `${name} ${path}`),
  );

const readSystemObjects = async () =>
  (await kubectl(practice, 'master-1', 'get', 'configmaps,daemonsets', '--all-namespaces', '-o', 'json')).output;
const readKubeconfig = () => readFile(join(practice.workspace.exports, 'admin.conf'), 'utf8');

const backup = '20260131-093005';
const backUp = async () =>
  expect(await practice.operate({ operation: 'back-up', name: backup }, { spec: await currentSpec() })).toMatchObject(success);
async function restore(problems: readonly object[] = []): Promise<void> {
  const request = { operation: 'restore', backup, requestedAt: '20260201-000000', cluster: 'practice' } as const;
  expect(await practice.operate(request, { spec: await currentSpec() })).toMatchObject({ ...success, problems });
}

describe.each(['external', 'stacked'] as const)('a running cluster with %s etcd', (topology) => {
  it('moves its first master and a worker, though it is interrupted after every step', async () => {
    await start({ topology });
    const before = await readClusterView(practice, 'master-2');
    const addresses = { 'master-1': '10.90.0.111', 'worker-2': '10.90.0.122' };
    const list = Object.entries(addresses).join('\n');
    await reboot(addresses);
    const stopped = new Set<string>();
    const announcedStops: { host: string; stops: boolean }[] = [];
    const onPlanned: OperateOptions['onPlanned'] = (deployment) => {
      const { plan } = deployment;
      for (const { host, title, resources } of listChangingSteps(deployment))
        if (title === 'stop-moving-node')
          announcedStops.push({ host, stops: resources.some(({ kind }) => kind === 'no-containers') });
      for (const { host, resources } of plan.steps) if (resources.some(({ kind }) => kind === 'no-containers')) stopped.add(host);
    };
    const interruptions = await runWithInterruptions((options) => move({ list }, { ...options, onPlanned }));
    expect(listInterruptedSteps(interruptions)).toEqual(
      expect.arrayContaining(['move-node/master-1', 'update-etcd-peer-url/master-1', 'start-moved-node/worker-2']),
    );
    // no run announces a stop that it does not make
    expect(announcedStops.filter(({ stops }) => !stops)).toEqual([]);
    expect([...stopped]).toEqual(['master-1', 'worker-2']);
    const nodes = before?.nodes.map((node) => ({ ...node, address: { ...addresses }[node.name] ?? node.address }));
    expect(await readClusterView(practice, 'master-2')).toEqual({ ...before, nodes });
    await expectHealthy();
    expect(await refusals(move({ list }))).toEqual(['move.nothing']);
    // a row of that move is only reported; with an address that the cluster never had, it is reversed
    const unused: number[][] = [];
    const besideNewRow = (old: string) =>
      refusals(move({ list: `master-1 ${old} 10.90.0.111\nworker-1 10.90.0.122`, onUnusedLines: (lines) => unused.push(lines) }));
    expect([await besideNewRow('10.90.0.11'), await besideNewRow('10.90.0.99')]).toEqual([['move.duplicate'], ['move.list']]);
    expect(unused).toEqual([[1]]);
  });
});

it('changes its VIP though it is interrupted after every step, and restores a backup from before', async () => {
  await start();
  await backUp();
  const interruptions = await runWithInterruptions((options) => move({ vip: newVip }, options));
  expect(listInterruptedSteps(interruptions)).toEqual(
    expect.arrayContaining(['start-endpoint/master-1', 'switch-endpoint/worker-1', 'remove-old-endpoint/master-3']),
  );
  await expectHealthy();
  expect(listFilesWith(oldVip)).toEqual([]);
  expect(await readKubeconfig()).toContain(`https://${newVip}:6443`);
  await restore();
  await expectHealthy();
  expect(await readSystemObjects()).not.toContain(`${oldVip}:`);
});

it('keeps the old VIP on request, refuses other changes meanwhile, and can go back to it', async () => {
  await start();
  const holds = (address: string) => practice.onHost('master-1').readFile(keepalivedPaths.config)?.includes(`${address}/`);
  expect(await move({ vip: newVip, keepOldEndpoint: true })).toMatchObject({ problems: [{ code: 'move.old-endpoint-kept' }] });
  expect([holds(oldVip), holds(newVip)]).toEqual([true, true]);
  expect(await listFindings()).toContain('master-1 health.move-unfinished');
  expect(await refusals(practice.deploy({ spec: await currentSpec() }))).toContain('health.move-unfinished');
  expect(await refusals(move({ vip: '10.90.0.98' }))).toEqual(['move.in-progress']);
  expect(await refusals(move({ list: 'worker-1 10.90.0.121' }))).toEqual(['move.in-progress']);

  expect(await move({ vip: oldVip })).toMatchObject(success);
  await expectHealthy();
  expect(listFilesWith(newVip)).toEqual([]);

  await move({ vip: newVip, keepOldEndpoint: true });
  expect(await move()).toMatchObject(success);
  await expectHealthy();
  expect(listFilesWith(oldVip)).toEqual([]);
});

it('moves all nodes if they are relocated while the old VIP is kept', async () => {
  await start();
  await move({ vip: newVip, keepOldEndpoint: true });
  await practice.hosts.readdress(
    new Map(practice.hosts.all.map(({ name, nodeAddress }) => [name, nodeAddress.replace('10.90.', '10.91.')])),
  );
  expect(await move({ prefixes: ['10.90.0.0/16=10.91.0.0/16'] })).toMatchObject(success);
  await expectHealthy();
  expect(listFilesWith(oldVip)).toEqual([]);
});

it('gives a node that joins after a move the mirror for images that are named after the old VIP', async () => {
  await deployWith({ registry: { kind: 'cluster' } }, 3, 1);
  expect(await move({ vip: newVip })).toMatchObject(success);
  expect((await practice.deploy({ spec: { ...(await currentSpec()), nodes: practice.spec.nodes } })).result).toMatchObject(
    success,
  );
  const mirror = practice.onHost('master-2').readFile(`${layout.registryHosts}/cluster/${oldVip}:5000/hosts.toml`);
  expect(mirror).toContain('https://10.90.0.12:5000');
});

describe('a CA change during an unfinished move', () => {
  const requestedAt = '20270101-000000';
  const extend = async () => practice.operate({ operation: 'extend-ca', requestedAt }, { spec: await currentSpec() });
  const rotate = async (phase: RotationPhase) =>
    practice.operate(
      { operation: 'rotate-ca', phase, requestedAt: `20270101-0000${10 + rotationPhases.indexOf(phase)}` },
      { spec: await currentSpec() },
    );
  const renew = async () => practice.renew({ spec: await currentSpec() });
  const expectBothVips = () => {
    const { subjectAltName = '' } = new X509Certificate(
      practice.onHost('master-2').readFile(`${layout.kubernetesPki}/apiserver.crt`) ?? '',
    );
    expect(subjectAltName.split(', ')).toEqual(expect.arrayContaining([oldVip, newVip].map((vip) => `IP Address:${vip}`)));
  };
  async function interruptMove(step = 'update-system-addresses/'): Promise<void> {
    const abort = new AbortController();
    const observer: OperateOptions['observer'] = (event) => {
      if (event.type === 'step-finished' && event.step.startsWith(step)) abort.abort();
    };
    expect((await move({ vip: newVip }, { observer, signal: abort.signal })).outcome).toBe('cancelled');
  }
  const keepOldVip = () => move({ vip: newVip, keepOldEndpoint: true });
  async function expire(what: 'CAs' | 'leaves'): Promise<void> {
    const hosts = practice.hosts.all.map(({ name }) => practice.onHost(name));
    for (const host of hosts) host.cutPower();
    for (const host of hosts) host.expireCertificates();
    if (what === 'CAs') await setCaExpiry(practice, new Date(Date.now() - DAY));
    for (const host of hosts) await host.start();
  }

  it('is refused until the move is finished', async () => {
    await start();
    await interruptMove();
    for (const attempt of [extend, () => rotate('trust')]) expect(await refusals(attempt())).toContain('health.move-unfinished');
    expect(await move()).toMatchObject(success);
    expect(await extend()).toMatchObject(success);
  });

  it.each([
    ['an extension after an interruption', interruptMove, 'CAs', extend],
    ['a renewal while the old VIP is being removed', () => interruptMove('remove-old-endpoint/'), 'leaves', renew],
    ['an extension while the old VIP is kept', keepOldVip, 'CAs', extend],
    ['a renewal while the old VIP is kept', keepOldVip, 'leaves', renew],
  ] as const)('keeps both VIPs in certificates that had expired: %s', async (_, beginMove, expired, rescue) => {
    await start();
    await beginMove();
    await expire(expired);
    expect(await rescue()).toMatchObject(success);
    expectBothVips();
    expect(await move()).toMatchObject(success);
    await expectHealthy();
    expect(listFilesWith(oldVip)).toEqual([]);
  });

  it('lets the move finish if a rotation has begun after expiry', async () => {
    await start();
    await keepOldVip();
    await expire('leaves');
    expect(await rotate('trust')).toMatchObject(success);
    expectBothVips();
    expect(await refusals(rotate('switch'))).toContain('health.move-unfinished');
    expect(await move()).toMatchObject(success);
    expect(await refusals(move({ vip: oldVip }))).toEqual(['ca.change-unfinished']);
    for (const phase of ['switch', 'drop'] as const) expect(await rotate(phase)).toMatchObject(success);
    await expectHealthy();
  });
});

it('refuses before it changes anything', async () => {
  await start();
  const disks = () => practice.hosts.all.map(({ name }) => practice.onHost(name).listDiskContents());
  const [before, spec] = [disks(), await currentSpec()];
  expect(await refusals(move({ vip: '10.92.0.10' }))).toContain('check.vip-outside');
  expect(await refusals(move({ vip: '10.90.0.11' }))).toEqual(['move.duplicate']);
  expect(await refusals(move({ list: 'worker-1 10.90.0.121' }))).toEqual(['check.node-address']);
  expect(await refusals(move({ list: 'worker-1 10.90.0.121', vip: newVip }))).toContain('move.still-running');
  expect(await refusals(move({ endpointKind: 'external' }))).toEqual(['move.endpoint-unsupported']);
  expect(await refusals(move({ endpointKind: 'node-local' }))).toEqual(['move.endpoint-unsupported']);
  expect(await refusals(move({ endpointKind: 'lvs', vip: newVip }))).toEqual(['move.unsupported']);
  practice.onHost('worker-2').cutPower();
  expect(await refusals(move({ vip: newVip }))).toEqual(['move.node-unavailable']);
  await practice.onHost('worker-2').start();
  practice.hosts.injectFault('master-2', 'address-taken');
  expect(await refusals(move({ vip: newVip }))).toEqual(['check.vip-taken']);
  expect([disks(), await currentSpec()]).toEqual([before, spec]);
});

it('gives one master without a VIP a VIP, grows to three, and restores a backup from before', async () => {
  await deployWith({ endpoint: { kind: 'node-local' } }, 3, 1);
  await backUp();
  // a move restarts no API server for Keepalived's flag
  const outdated = ['kubeadm-config', 'kube-apiserver'].map((part) => ({ code: 'drift.outdated', params: { part } }));
  const moved = await move({ endpointKind: 'keepalived', vip: newVip, bundle: practice.hosts.bundle });
  expect(moved).toMatchObject({ outcome: 'success', problems: outdated });
  expect(await readOutdated(practice, await currentSpec())).toMatchObject(outdated);
  await applyAndList(practice, await currentSpec(), { allowRestarts: true });
  await expectHealthy();
  expect(listFilesWith('kube-api.internal')).toEqual([]);
  await restore(outdated.slice(0, 1));
  expect(await readSystemObjects()).not.toContain('kube-api.internal');
  const grown = { ...(await currentSpec()), nodes: practice.spec.nodes };
  await practice.workspace.saveSpec(yaml(grown));
  expect((await practice.deploy({ spec: grown })).result).toMatchObject(success);
  await expectHealthy();
});

it('changes between all kinds of endpoint, with HAProxy, a registry and Calico', async () => {
  await deployWith({
    endpoint: { kind: 'keepalived', address: oldVip, balancer: 'haproxy' },
    registry: { kind: 'cluster' },
    network: { plugin: { kind: 'calico' } },
  });
  const { bundle } = practice.hosts;
  for (const input of [
    { vip: newVip },
    { endpointKind: 'node-local', bundle },
    { endpointKind: 'external', vip: '10.90.0.9' },
    { endpointKind: 'keepalived', vip: oldVip, bundle },
  ] as const) {
    const { endpoint: old } = await currentSpec();
    expect(await move(input)).toMatchObject(success);
    await expectHealthy();
    expect(listFilesWith(old.address).filter((file) => !file.includes(layout.registryHosts))).toEqual([]);
  }
  await reboot({ 'master-2': '10.90.0.112' });
  expect(await move({ list: 'master-2 10.90.0.112' })).toMatchObject(success);
  await expectHealthy();
});

it('a move warns about a fault of the moving node that its address does not explain', async () => {
  await start();
  await reboot({ 'worker-2': '10.90.0.122' });
  practice.onHost('worker-2').writeFile('/etc/fstab', '/swapfile none swap sw 0 0\n');
  const codes: string[] = [];
  const onPlanned: OperateOptions['onPlanned'] = ({ warnings }) =>
    void codes.push(
      ...warnings.flatMap(({ check, problem }) => (check === 'health' && problem.host === 'worker-2' ? [problem.code] : [])),
    );
  await move({ list: 'worker-2 10.90.0.122' }, { onPlanned });
  expect(codes).toEqual(['health.swap']);
});

it('stops at an edit in one of Barque’s files, and copies the file when the edit is discarded', async () => {
  await start();
  const [host, path] = [practice.onHost('master-2'), '/etc/barque/keepalived/keepalived.conf'];
  const edited = `${host.readFile(path)}# edited by hand\n`;
  host.writeFile(path, edited);
  expect(await refusals(move({ vip: newVip }))).toEqual(['drift.edit-overwritten']);
  const copies: unknown[] = [];
  const onPlanned: OperateOptions['onPlanned'] = ({ warnings }) =>
    void copies.push(...warnings.flatMap(({ problem }) => problem.params['copy'] ?? []));
  expect(await move({ vip: newVip, discardEdits: true }, { onPlanned })).toMatchObject({ outcome: 'success' });
  expect(host.readFile(path)).not.toContain('edited by hand');
  expect(copies.map((copy) => host.readFile(String(copy)))).toEqual([edited]);
});
