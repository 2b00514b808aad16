import { afterEach, describe, expect, it } from 'vitest';
import { etcdBalancerFiles } from '../../../shared/components/etcd-balancer/balancer.ts';
import { layout, unitPath } from '../../../shared/model/layout.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import type { ClusterSpec, Role } from '../../../shared/spec/cluster-spec.ts';
import { listCertificates } from '../use-cases/certificates.ts';
import { readRecord } from '../workspace/record.ts';
import { createSentinel, kubectl, readClusterView } from './cluster-view.fixture.ts';
import { type Practice, startPractice } from './practice.fixture.ts';
import { savedCluster } from './saved-cluster.fixture.ts';

const success = { outcome: 'success', problems: [] };
const requestedAt = '20270101-000000';
const etcdHosts = ['worker-1', 'worker-2', 'worker-3'];

let practice: Practice;
afterEach(() => practice.close());

const withRoles = (spec: ClusterSpec, roles: Record<string, Role[] | undefined>): ClusterSpec => ({
  ...spec,
  nodes: spec.nodes.map((node) => ({ ...node, roles: roles[node.name] ?? node.roles })),
});
const onEtcdHosts = (spec: ClusterSpec, hosts = etcdHosts) =>
  withRoles(spec, Object.fromEntries(hosts.map((host) => [host, ['etcd']])));

const codesOf = (work: Promise<unknown>) =>
  work.then(
    () => [],
    (error: unknown) => (error instanceof ProblemError ? error.problems.map(({ code }) => code) : [String(error)]),
  );

async function expectHealthy(spec: ClusterSpec, members: readonly string[], advice: readonly string[] = []) {
  const { state, etcd, health } = await practice.readStatus(spec);
  const findings = health?.findings.filter(
    ({ severity, problem }) => severity !== 'advice' || /^(etcd|health\.outdated)/.test(problem.code),
  );
  expect(findings?.map(({ problem }) => problem)).toMatchObject(advice.map((code) => ({ code })));
  expect(state).toEqual({ kind: 'running' });
  expect(etcd.map(({ host }) => host)).toEqual(members);
  expect(health?.tolerates).toBeGreaterThanOrEqual(1);
}

const balanced = (host: string) =>
  [...(practice.onHost(host).readFile(etcdBalancerFiles.config) ?? '').matchAll(/:2379 check/g)].length;

describe('two masters and three etcd hosts', { timeout: 120_000 }, () => {
  async function deploy() {
    practice = await startPractice(2, 4, 1000, 'memory');
    const spec = onEtcdHosts(practice.spec);
    const before = practice.hosts.all.map(({ name }) => practice.onHost(name).listDiskContents());
    expect((await practice.deploy({ spec })).result).toMatchObject(success);
    await createSentinel(practice, 'master-1');
    return { spec, before };
  }

  it('are deployed, stay healthy through every operation, and are reset without traces', async () => {
    const { spec, before } = await deploy();
    await expectHealthy(spec, etcdHosts);
    expect((await practice.deploy({ spec })).changes).toBe(0);
    expect(practice.onHost('master-1').readFile(unitPath(layout.etcdUnit))).toBeUndefined();
    expect(practice.onHost('worker-1').readFile(layout.adminConf)).toBeUndefined();
    const role = 'node-role.kubernetes.io/etcd';
    expect(JSON.parse((await kubectl(practice, 'master-1', 'get', 'node', 'worker-1', '-o', 'json')).output)).toMatchObject({
      metadata: { labels: { [role]: '' } },
      spec: { taints: [{ key: role, effect: 'NoSchedule' }] },
    });

    for (const request of [
      { operation: 'back-up', name: requestedAt },
      { operation: 'restore', backup: requestedAt, cluster: spec.name, requestedAt: '20270101-000100' },
      { operation: 'renew' },
      { operation: 'defrag', requestedAt },
      { operation: 'reboot', requestedAt },
      { operation: 'extend-ca', requestedAt },
      ...(['trust', 'switch', 'drop'] as const).map(
        (phase, at) => ({ operation: 'rotate-ca', phase, requestedAt: `20270101-00020${at}` }) as const,
      ),
      { operation: 'shut-down' },
      { operation: 'start' },
    ] as const) {
      expect({ request, ...(await practice.operate(request, { spec })) }).toMatchObject({ request, ...success });
      if (request.operation !== 'shut-down' && request.operation !== 'rotate-ca') await expectHealthy(spec, etcdHosts);
    }
    expect((await readClusterView(practice, 'master-2'))?.namespaces).toContain('sentinel');

    expect(await practice.operate({ operation: 'reset', cluster: spec.name }, { spec })).toMatchObject(success);
    expect(practice.hosts.all.map(({ name }) => practice.onHost(name).listDiskContents())).toEqual(before);
  });

  it('lose a member and get it back, which the load balancers follow', async () => {
    const { spec } = await deploy();
    expect(await practice.operate({ operation: 'leave', nodes: ['worker-2'] }, { spec })).toMatchObject(success);
    expect(balanced('master-2')).toBe(2);
    expect((await practice.deploy({ spec })).result).toMatchObject(success);
    expect([balanced('master-1'), balanced('master-2')]).toEqual([3, 3]);
    await expectHealthy(spec, etcdHosts);
  });

  it('keep their last master, and lose the other without a change to etcd', async () => {
    const { spec } = await deploy();
    expect(await codesOf(practice.operate({ operation: 'leave', nodes: ['master-1', 'master-2'] }, { spec }))).toContain(
      'leave.last-of-role',
    );
    expect(await practice.operate({ operation: 'leave', nodes: ['master-1'] }, { spec })).toMatchObject(success);
    expect((await practice.deploy({ spec })).result).toMatchObject(success);
    await expectHealthy(spec, etcdHosts);
  });

  it('with a single member are deployed, and told why that is not highly available', async () => {
    practice = await startPractice(2, 2, 1000, 'memory');
    const spec = onEtcdHosts(practice.spec, ['worker-1']);
    expect((await practice.deploy({ spec })).result).toMatchObject(success);
    const { health } = await practice.readStatus(spec);
    expect(health?.findings.filter(({ question }) => question === 'redundancy')).toMatchObject([
      { severity: 'advice', problem: { code: 'health.few-masters', params: { masters: 2, members: 1 } } },
    ]);
  });

  it('are refused with an even number of members, before any change', async () => {
    practice = await startPractice(2, 4, 1000, 'memory');
    const before = practice.onHost('worker-1').listDiskContents();
    expect(await codesOf(practice.deploy({ spec: onEtcdHosts(practice.spec, ['worker-1', 'worker-2']) }))).toEqual([
      'check.even-members',
    ]);
    expect(practice.onHost('worker-1').listDiskContents()).toEqual(before);
  });
});

describe('the members of a running cluster', { timeout: 120_000 }, () => {
  const masters = ['master-1', 'master-2', 'master-3'];

  async function addEtcdHosts() {
    ({ practice } = await savedCluster(3, 4, { spare: etcdHosts }));
    await createSentinel(practice, 'master-1');
    const spec = onEtcdHosts(practice.spec);
    expect((await practice.deploy({ spec })).result).toMatchObject(success);
    return { spec, request: { operation: 'move-etcd', requestedAt, bundle: practice.hosts.bundle, accepted: [] } } as const;
  }

  it('stay on the masters after an apply, and move with the command', async () => {
    const { spec, request } = await addEtcdHosts();
    await expectHealthy(spec, [...masters, ...etcdHosts], ['etcd.move-pending']);
    const access = { workspace: practice.workspace, spec, connectOptions: await practice.connectOptions() };
    const { certificates } = await listCertificates(access, new AbortController().signal);
    expect(certificates.filter(({ path }) => path.endsWith('/peer.crt')).map(({ host }) => host)).toEqual([
      ...masters,
      ...etcdHosts,
    ]);
    expect(await practice.operate({ ...request, accepted: [] }, { spec })).toMatchObject(success);
    await expectHealthy(spec, etcdHosts);
    expect((await readRecord(practice.workspace.dir))?.nodes.filter(({ etcd }) => etcd).map(({ name }) => name)).toEqual(
      etcdHosts,
    );
    expect((await readClusterView(practice, 'master-3'))?.namespaces).toContain('sentinel');
    expect((await practice.deploy({ spec })).changes).toBe(0);
    expect(await codesOf(practice.operate({ ...request, accepted: [] }, { spec }))).toEqual(['etcd.nothing-to-move']);
    const back = withRoles(spec, { 'master-1': ['master', 'etcd'] });
    expect(await codesOf(practice.deploy({ spec: back }))).toContain('spec.cannot-change');
  });

  it('take a backup from before the etcd hosts joined, and stay on those hosts', async () => {
    const saved = await savedCluster(3, 4, { spare: etcdHosts });
    ({ practice } = saved);
    await createSentinel(practice, 'master-1');
    expect(await practice.operate({ operation: 'back-up', name: requestedAt }, { spec: saved.spec })).toMatchObject(success);
    const spec = onEtcdHosts(practice.spec);
    expect((await practice.deploy({ spec })).result).toMatchObject(success);
    const move = { operation: 'move-etcd', requestedAt: '20270101-000100', bundle: practice.hosts.bundle } as const;
    expect(await practice.operate({ ...move, accepted: [] }, { spec })).toMatchObject(success);
    const restore = { operation: 'restore', backup: requestedAt, cluster: spec.name, requestedAt: '20270101-000200' } as const;
    expect(await practice.operate(restore, { spec })).toMatchObject(success);
    await expectHealthy(spec, etcdHosts);
    const view = await readClusterView(practice, 'master-3');
    expect(view?.namespaces).toContain('sentinel');
    expect(view?.nodes.filter(({ taints }) => taints.includes('node-role.kubernetes.io/etcd')).map(({ name }) => name)).toEqual(
      etcdHosts,
    );
  });

  it('leave a scheduled snapshot on a master, which can still be fetched', async () => {
    const { spec, request } = await addEtcdHosts();
    const name = '20270101-000001';
    await practice.run('master-2', layout.etcdctl, 'snapshot', 'save', `${layout.backups}/${name}.db`);
    expect(await practice.operate({ ...request, accepted: [] }, { spec })).toMatchObject(success);
    expect(await practice.operate({ operation: 'back-up', name, fetch: true, snapshot: name }, { spec })).toMatchObject(success);
    expect((await practice.readStatus(spec)).backups.map((one) => one.name)).toContain(name);
  });

  it('are all moved after an interruption between two masters', async () => {
    const { spec, request } = await addEtcdHosts();
    const abort = new AbortController();
    let retired = 0;
    await practice.operate(
      { ...request, accepted: [] },
      {
        spec,
        signal: abort.signal,
        observer: (event) => {
          if (event.type === 'step-started' && event.step.startsWith('retire-etcd-member') && ++retired === 2) abort.abort();
        },
      },
    );
    expect(masters.filter((host) => balanced(host) === 3)).toHaveLength(1);
    expect(await codesOf(practice.deploy({ spec }))).toContain('operation.unfinished');
    expect(await practice.operate({ ...request, accepted: [] }, { spec })).toMatchObject(success);
    await expectHealthy(spec, etcdHosts);
  });
});
