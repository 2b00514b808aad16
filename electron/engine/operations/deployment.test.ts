import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Step } from '../../../shared/plan/plan.ts';
import { layout } from '../../../shared/model/layout.ts';
import type { Resource } from '../../../shared/plan/resources/resource.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { changesOf, isSatisfied } from './deployment.ts';
import type { Fleet } from '../hosts/fleet.ts';
import { openNode } from '../node/node.ts';
import { hostname } from '../node/verbs.ts';
import { type Asked, changes, Operator, type PreparedOptions, takes } from './prepared.fixture.ts';
import { practise } from '../simulator/practise.fixture.ts';
import type { ResourceDiff } from '../resources/context.ts';
import { recordErasure } from '../workspace/key-custody/records.ts';
import { readRecord } from '../workspace/record.ts';
import { createWorkspace } from '../workspace/workspace.ts';

const { signal } = new AbortController();
let operator: Operator;
afterEach(() => vi.unstubAllEnvs());

/** The problems that prevent a deployment, each with its host; empty if there are none. */
async function refusals(options: PreparedOptions = {}, asked: Asked[] = []): Promise<string[]> {
  try {
    await operator.prepare(options, asked);
    return [];
  } catch (error) {
    if (error instanceof ProblemError) return error.problems.map(({ code, host = '' }) => `${code} ${host}`.trim());
    throw error;
  }
}
/** A fleet without one host that did not answer. */
async function fleetWithout(host: string): Promise<Fleet> {
  const fleet = await operator.reach();
  const unreachable = problem('ssh.unreachable', { address: '127.0.0.1', port: 22, reason: 'timeout' }, { host });
  return { ...fleet, nodes: new Map([...fleet.nodes].filter(([name]) => name !== host)), unreachable: [unreachable] };
}
const withPods = (spec: ClusterSpec): ClusterSpec => ({ ...spec, network: { ...spec.network, podSubnet: '10.60.0.0/16' } });

describe('a deployment to bare hosts, before it starts', () => {
  beforeEach(async () => {
    operator = new Operator(await practise(1, 1, 1000, 'memory'));
  });
  afterEach(() => operator.close());

  it('changes nothing on them, takes no lease and writes no record', async () => {
    const { deployment, asked } = await operator.prepare();
    expect(deployment.state).toEqual({ kind: 'absent' });
    expect(changesOf(deployment).map(({ id }) => id)).toContain('init/master-1');
    expect(new Set(asked.map(({ host }) => host))).toEqual(new Set(['master-1', 'worker-1']));
    expect(asked.filter((one) => changes(one) || takes(one))).toEqual([]);
    expect(await readRecord(operator.practice.workspace.dir)).toBeUndefined();
  });

  it('is compared with them step by step: no step is done, and tests never are', async () => {
    const { deployment } = await operator.prepare();
    const { plan, diffs } = deployment;
    expect([...diffs.keys()]).toHaveLength(plan.steps.length);
    for (const step of plan.steps) {
      expect(diffs.get(step.id)?.map(({ resource }) => resource)).toEqual(step.resources);
      if (step.phase === 'verify') expect([step.id, isSatisfied(diffs, step)]).toEqual([step.id, false]);
    }
  });

  it('requires all of them: a host that was not reached is reported, and never counts as empty', async () => {
    const asked: Asked[] = [];
    expect(await refusals({ fleet: await fleetWithout('worker-1') }, asked)).toEqual(['ssh.unreachable worker-1']);
    expect(new Set(asked.map(({ host }) => host))).toEqual(new Set(['master-1']));
  });

  it('is refused before any host is asked if the keys were erased', async () => {
    const asked: Asked[] = [];
    const { dir } = operator.practice.workspace;
    await recordErasure(dir, { at: '2026-01-02T00:00:00Z', by: 'ops@laptop', secrets: [], files: [] });
    expect(await refusals({}, asked)).toEqual(['vault.forgotten']);
    expect(asked).toEqual([]);
  });

  it('is refused because of the findings, unless a person has accepted them for this bundle', async () => {
    vi.stubEnv('BARQUE_TRUSTED_KEYS', join(operator.practice.folder, 'trusted-keys'));
    // not a practice workspace, because there the signature of a bundle does not count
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

describe('a deployment to an existing cluster, before it starts', () => {
  let spec: ClusterSpec;
  // no test changes it, which is part of what they show
  beforeAll(async () => {
    const practice = await practise(3, 2, 1000, 'memory');
    operator = new Operator(practice);
    spec = { ...practice.spec, nodes: practice.spec.nodes.slice(0, 4) };
    const { deployment } = await operator.prepare({ spec });
    expect(await operator.carryOut(deployment)).toMatchObject({ outcome: 'success', problems: [] });
  });
  afterAll(() => operator.close());

  it('plans the tests, and nothing that concerns running components', async () => {
    const { state, plan } = (await operator.prepare({ spec })).deployment;
    expect(state).toEqual({ kind: 'standing' });
    expect(new Set(plan.steps.map(({ phase }) => phase))).toEqual(new Set(['verify']));
  });

  it('only updates the lists of nodes and the kept spec on existing nodes if a worker joins', async () => {
    const { plan } = (await operator.prepare({ spec: operator.practice.spec })).deployment;
    const work = plan.steps.filter(({ phase }) => phase !== 'verify');
    expect(work.filter(({ host }) => host === 'worker-2').map(({ title }) => title)).toContain('join');
    const others = work.filter(({ host }) => host !== 'worker-2');
    const paths = others.map(({ id, resources }) => [id, ...resources.map((one) => ('path' in one ? one.path : one.kind))]);
    const masters = spec.nodes.filter(({ roles }) => roles.includes('master'));
    expect(paths).toEqual([
      ...spec.nodes.map(({ name }) => [`prepare/${name}`, '/etc/hosts']),
      ...masters.map(({ name }) => [`hand-over/${name}`, layout.applied]),
    ]);
  });

  it('is refused because of settings that cannot be changed, and then because of hosts that were not reached', async () => {
    const fleet = await fleetWithout('master-3');
    expect(await refusals({ spec: withPods(spec), fleet })).toEqual(['spec.cannot-change', 'ssh.unreachable master-3']);
    expect(await refusals({ spec, fleet })).toEqual(['ssh.unreachable master-3']);
  });

  it('lets a worker join while another node is away, which is reported and never counts as empty', async () => {
    const { deployment } = await operator.prepare({ fleet: await fleetWithout('master-3') });
    expect(deployment.state).toEqual({ kind: 'degraded', away: [{ host: 'master-3', how: 'unreached' }] });
    expect(deployment.warnings.map(({ check, problem: { host } }) => [check, host])).toContainEqual(['unreached', 'master-3']);
    expect(deployment.plan.steps.map(({ host }) => host)).not.toContain('master-3');
    expect(await refusals({ fleet: await fleetWithout('worker-2') })).toEqual(['ssh.unreachable worker-2']);
  });

  it('is refused host by host if the cluster belongs to another workspace, whatever else is wrong', async () => {
    const workspace = await createWorkspace(join(operator.practice.folder, 'other'), 'practice', { practice: true });
    const each = spec.nodes.map(({ name }) => `check.other-cluster ${name}`);
    const refused = await refusals({ workspace, spec });
    expect(refused).toEqual(expect.arrayContaining(each));
    expect(refused).not.toContain('cluster.foreign');
  });

  it('is refused if a host has another name than its node', async () => {
    const node = openNode(operator.practice.hosts.transport('worker-1'));
    await node.ask([hostname('db-1')], signal);
    expect(await refusals({ spec })).toEqual(['cluster.host-renamed worker-1']);
    await node.ask([hostname('worker-1')], signal);
    node.close();
    expect(await refusals({ spec })).toEqual([]);
  });
});

describe('a step that was compared', () => {
  const file: Resource = { kind: 'file', path: '/etc/x', mode: 0o644, content: '' };
  const healthCheck: Resource = {
    kind: 'proof',
    proof: { name: 'etcd-quorum', members: 1, pki: { ca: '', certificate: '', key: '' } },
    timeoutSeconds: 1,
  };
  const stepOf = (title: Step['title'], phase: Step['phase'], resources: readonly Resource[]): Step => ({
    ...{ id: `${title}/m1`, title, phase, host: 'm1', needs: [], risk: 'reversible', skippable: false, priority: 0 },
    resources,
  });
  const found = (step: Step, ...states: ResourceDiff['state'][]) =>
    new Map([
      [step.id, step.resources.map((resource, i): ResourceDiff => ({ resource, state: states[i] ?? 'satisfied', detail: [] }))],
    ]);

  it('remains to be done where a resource differs, where it is only a test, or where nothing was compared', () => {
    const step = stepOf('prepare', 'prepare', [file, file, healthCheck]);
    expect(isSatisfied(found(step, 'satisfied', 'satisfied', 'unsatisfied'), step)).toBe(true);
    expect(isSatisfied(found(step, 'satisfied', 'unsatisfied'), step)).toBe(false);
    const only = stepOf('nodes-ready', 'verify', [healthCheck]);
    expect(isSatisfied(found(only), only)).toBe(false);
    expect(isSatisfied(new Map(), step)).toBe(false);
  });

  it('is no change where it only tests', () => {
    const steps = [
      stepOf('prepare', 'prepare', [file]),
      { ...stepOf('etcd-quorum', 'etcd', [healthCheck]), risk: 'read-only' as const },
      stepOf('nodes-ready', 'verify', [healthCheck]),
    ];
    const diffs = new Map(steps.flatMap((step) => [...found(step, 'unsatisfied')]));
    expect(changesOf({ plan: { cluster: '', kubernetes: '', steps }, diffs }).map(({ id }) => id)).toEqual(['prepare/m1']);
  });
});
