import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Step } from '../../../shared/plan/plan.ts';
import { layout } from '../../../shared/model/layout.ts';
import type { Resource } from '../../../shared/plan/resources/resource.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { listChangingSteps, isSatisfied } from './deployment.ts';
import type { Fleet } from '../hosts/fleet.ts';
import { openNode } from '../node/node.ts';
import { hostname } from '../node/verbs.ts';
import { type HostRequest, isChangeRequest, Operator, type PreparedOptions, isLeaseRequest } from './prepared.fixture.ts';
import { startPractice } from '../simulator/practice.fixture.ts';
import type { ResourceDiff } from '../resources/context.ts';
import { recordErasure } from '../workspace/key-custody/records.ts';
import { readRecord } from '../workspace/record.ts';
import { createWorkspace } from '../workspace/workspace.ts';

const { signal } = new AbortController();
let operator: Operator;
afterEach(() => vi.unstubAllEnvs());

/** The problems that prevent a deployment, each with its host; empty if there are none. */
async function refusals(options: PreparedOptions = {}, requests: HostRequest[] = []): Promise<string[]> {
  try {
    await operator.prepare(options, requests);
    return [];
  } catch (error) {
    if (error instanceof ProblemError) return error.problems.map(({ code, host = '' }) => `${code} ${host}`.trim());
    throw error;
  }
}
/** A fleet in which this host is unreachable. */
async function fleetWithout(host: string): Promise<Fleet> {
  const fleet = await operator.connectOptions();
  const unreachable = problem('ssh.unreachable', { address: '127.0.0.1', port: 22, reason: 'timeout' }, { host });
  return { ...fleet, nodes: new Map([...fleet.nodes].filter(([name]) => name !== host)), unreachable: [unreachable] };
}
const withOtherPodSubnet = (spec: ClusterSpec): ClusterSpec => ({
  ...spec,
  network: { ...spec.network, podSubnet: '10.60.0.0/16' },
});

describe('planning a deployment to fresh hosts', () => {
  beforeEach(async () => {
    operator = new Operator(await startPractice(1, 1, 1000, 'memory'));
  });
  afterEach(() => operator.close());

  it('changes nothing on the hosts, takes no lease and writes no record', async () => {
    const { deployment, requests } = await operator.prepare();
    expect(deployment.state).toEqual({ kind: 'absent' });
    expect(listChangingSteps(deployment).map(({ id }) => id)).toContain('init/master-1');
    expect(new Set(requests.map(({ host }) => host))).toEqual(new Set(['master-1', 'worker-1']));
    expect(requests.filter((request) => isChangeRequest(request) || isLeaseRequest(request))).toEqual([]);
    expect(await readRecord(operator.practice.workspace.dir)).toBeUndefined();
  });

  it('compares every step with its host, and never counts a health check as already done', async () => {
    const { deployment } = await operator.prepare();
    const { plan, diffs } = deployment;
    expect([...diffs.keys()]).toHaveLength(plan.steps.length);
    for (const step of plan.steps) {
      expect(diffs.get(step.id)?.map(({ resource }) => resource)).toEqual(step.resources);
      if (step.phase === 'verify') expect([step.id, isSatisfied(diffs, step)]).toEqual([step.id, false]);
    }
  });

  it('reports an unreachable host instead of treating it as empty', async () => {
    const requests: HostRequest[] = [];
    expect(await refusals({ fleet: await fleetWithout('worker-1') }, requests)).toEqual(['ssh.unreachable worker-1']);
    expect(new Set(requests.map(({ host }) => host))).toEqual(new Set(['master-1']));
  });

  it('is refused before any host is queried if the keys were erased', async () => {
    const requests: HostRequest[] = [];
    const { dir } = operator.practice.workspace;
    await recordErasure(dir, { at: '2026-01-02T00:00:00Z', by: 'ops@laptop', secrets: [], files: [] });
    expect(await refusals({}, requests)).toEqual(['vault.forgotten']);
    expect(requests).toEqual([]);
  });

  it('is refused by preflight blockers unless the operator accepted them for this bundle', async () => {
    vi.stubEnv('BARQUE_TRUSTED_KEYS', join(operator.practice.folder, 'trusted-keys'));
    // not a practice workspace, where bundle signatures are ignored
    const workspace = await createWorkspace(join(operator.practice.folder, 'real'), 'practice', {});
    const { bundle } = (await operator.prepare()).deployment;
    const acceptance = { check: 'bundle-signature', code: 'bundle.unsigned', by: 'Li', reason: 'made here' };
    const accepted = (manifest?: string) => ({ workspace, accepted: [manifest ? { ...acceptance, manifest } : acceptance] });
    expect(await refusals({ workspace })).toEqual(['bundle.unsigned']);
    expect(await refusals(accepted())).toEqual(['bundle.unsigned']);
    expect(await refusals(accepted(`sha256:${'0'.repeat(64)}`))).toEqual(['bundle.unsigned']);
    const { warnings } = (await operator.prepare(accepted(bundle.digest))).deployment;
    expect(warnings.map(({ problem: { code } }) => code)).toContain('bundle.unsigned');
  });
});

describe('planning an apply to an existing cluster', () => {
  let spec: ClusterSpec;
  // shared by all tests: planning must not change the cluster
  beforeAll(async () => {
    const practice = await startPractice(3, 2, 1000, 'memory');
    operator = new Operator(practice);
    spec = { ...practice.spec, nodes: practice.spec.nodes.slice(0, 4) };
    const { deployment } = await operator.prepare({ spec });
    expect(await operator.execute(deployment)).toMatchObject({ outcome: 'success', problems: [] });
  });
  afterAll(() => operator.close());

  it('plans only the tests, and no change to running components', async () => {
    const { state, plan } = (await operator.prepare({ spec })).deployment;
    expect(state).toEqual({ kind: 'running' });
    expect(new Set(plan.steps.map(({ phase }) => phase))).toEqual(new Set(['verify']));
  });

  it('only updates /etc/hosts and the stored spec on existing nodes when a worker joins', async () => {
    const { plan } = (await operator.prepare({ spec: operator.practice.spec })).deployment;
    const work = plan.steps.filter(({ phase }) => phase !== 'verify');
    expect(work.filter(({ host }) => host === 'worker-2').map(({ title }) => title)).toContain('join');
    const others = work.filter(({ host }) => host !== 'worker-2');
    const paths = others.map(({ id, resources }) => [
      id,
      ...resources.map((resource) => ('path' in resource ? resource.path : resource.kind)),
    ]);
    const masters = spec.nodes.filter(({ roles }) => roles.includes('master'));
    expect(paths).toEqual([
      ...spec.nodes.map(({ name }) => [`prepare/${name}`, '/etc/hosts']),
      ...masters.map(({ name }) => [`hand-over/${name}`, layout.applied]),
    ]);
  });

  it('reports changes to immutable settings first, then unreachable hosts', async () => {
    const fleet = await fleetWithout('master-3');
    expect(await refusals({ spec: withOtherPodSubnet(spec), fleet })).toEqual(['spec.cannot-change', 'ssh.unreachable master-3']);
    expect(await refusals({ spec, fleet })).toEqual(['ssh.unreachable master-3']);
  });

  it('lets a worker join while another node is unreachable, and warns about that node', async () => {
    const { deployment } = await operator.prepare({ fleet: await fleetWithout('master-3') });
    expect(deployment.state).toEqual({ kind: 'degraded', away: [{ host: 'master-3', how: 'unreached' }] });
    expect(deployment.warnings.map(({ check, problem: { host } }) => [check, host])).toContainEqual(['unreached', 'master-3']);
    expect(deployment.plan.steps.map(({ host }) => host)).not.toContain('master-3');
    expect(await refusals({ fleet: await fleetWithout('worker-2') })).toEqual(['ssh.unreachable worker-2']);
  });

  it('is refused for each host if the cluster belongs to another workspace', async () => {
    const workspace = await createWorkspace(join(operator.practice.folder, 'other'), 'practice', { practice: true });
    const expected = spec.nodes.map(({ name }) => `check.other-cluster ${name}`);
    const refused = await refusals({ workspace, spec });
    expect(refused).toEqual(expect.arrayContaining(expected));
    expect(refused).not.toContain('cluster.foreign');
  });

  it('is refused if a hostname differs from its node name', async () => {
    const node = openNode(operator.practice.hosts.transport('worker-1'));
    await node.request([hostname('db-1')], signal);
    expect(await refusals({ spec })).toEqual(['cluster.host-renamed worker-1']);
    await node.request([hostname('worker-1')], signal);
    node.close();
    expect(await refusals({ spec })).toEqual([]);
  });
});

describe("a step compared with its host's state", () => {
  const file: Resource = { kind: 'file', path: '/etc/x', mode: 0o644, content: '' };
  const healthCheck: Resource = {
    kind: 'health-check',
    check: { name: 'etcd-quorum', members: 1, pki: { ca: '', certificate: '', key: '' } },
    timeoutSeconds: 1,
  };
  const buildStep = (title: Step['title'], phase: Step['phase'], resources: readonly Resource[]): Step => ({
    id: `${title}/m1`,
    title,
    phase,
    host: 'm1',
    needs: [],
    risk: 'reversible',
    skippable: false,
    priority: 0,
    resources,
  });
  const diffsFor = (step: Step, ...states: ResourceDiff['state'][]) =>
    new Map([
      [step.id, step.resources.map((resource, i): ResourceDiff => ({ resource, state: states[i] ?? 'satisfied', detail: [] }))],
    ]);

  it('must run if a resource differs, if it has only health checks, or if it could not be compared', () => {
    const step = buildStep('prepare', 'prepare', [file, file, healthCheck]);
    expect(isSatisfied(diffsFor(step, 'satisfied', 'satisfied', 'unsatisfied'), step)).toBe(true);
    expect(isSatisfied(diffsFor(step, 'satisfied', 'unsatisfied'), step)).toBe(false);
    const testOnly = buildStep('nodes-ready', 'verify', [healthCheck]);
    expect(isSatisfied(diffsFor(testOnly), testOnly)).toBe(false);
    expect(isSatisfied(new Map(), step)).toBe(false);
  });

  it('does not count as a change if it has only health checks', () => {
    const steps = [
      buildStep('prepare', 'prepare', [file]),
      { ...buildStep('etcd-quorum', 'etcd', [healthCheck]), risk: 'read-only' as const },
      buildStep('nodes-ready', 'verify', [healthCheck]),
    ];
    const diffs = new Map(steps.flatMap((step) => [...diffsFor(step, 'unsatisfied')]));
    expect(listChangingSteps({ plan: { cluster: '', kubernetes: '', steps }, diffs }).map(({ id }) => id)).toEqual([
      'prepare/m1',
    ]);
  });
});
