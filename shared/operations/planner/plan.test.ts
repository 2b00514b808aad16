import { describe, expect, test } from 'vitest';
import { dependenciesOf } from '../../../test/fixtures/plan.ts';
import { buildTestSpec, type FixtureOptions, buildTestPlan } from '../../../test/fixtures/site.ts';
import { layout } from '../../model/layout.ts';
import type { Plan, Step } from '../../plan/plan.ts';
import { phases } from '../../plan/phases.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { clusterSpec } from '../../spec/cluster-spec.ts';

function plan(options?: FixtureOptions): Plan {
  const spec = buildTestSpec(options);
  return buildTestPlan(spec);
}

function stepOf({ steps }: Plan, id: string): Step {
  const step = steps.find((s) => s.id === id);
  if (!step) throw new Error(`no step ${id}`);
  return step;
}

const resources = <K extends Resource['kind']>(plan: Plan, host: string, kind: K) =>
  plan.steps
    .filter((s) => s.host === host)
    .flatMap((s) => s.resources)
    .filter((r): r is Extract<Resource, { kind: K }> => r.kind === kind);

describe('the plan of a cluster', () => {
  test('has phases and steps that match the snapshot', async () => {
    const text = plan()
      .steps.map((s) => `${s.phase.padEnd(14)} ${s.id.padEnd(22)} ${s.risk.padEnd(13)} after ${s.needs.join(', ') || 'nothing'}`)
      .join('\n');
    await expect(`${text}\n`).toMatchFileSnapshot('golden/external-3-1.txt');
  });

  test.each([undefined, 'standard', 'strict'].flatMap((hardening) => [365, 3650].map((leaves) => [hardening, leaves] as const)))(
    'never writes a file twice in one step (hardening %s, certificates for %i days)',
    (hardening, leaves) => {
      for (const topology of ['external', 'stacked'] as const) {
        const validity = { leaves, authorities: 3650 };
        const spec = clusterSpec.parse({ ...buildTestSpec({ topology }), hardening, certificates: { validity } });
        for (const { id, resources } of buildTestPlan(spec).steps) {
          const paths = resources.flatMap((one) => (one.kind === 'file' ? [one.path] : []));
          expect([id, ...paths]).toEqual([id, ...new Set(paths)]);
        }
      }
    },
  );

  test('is deterministic', () => {
    expect(plan()).toEqual(plan());
  });

  test('lists each step after its dependencies, with unique ids', () => {
    for (const topology of ['external', 'stacked'] as const) {
      const seen = new Set<string>();
      for (const step of plan({ topology, masters: 5, workers: 7 }).steps) {
        for (const need of step.needs) expect(seen).toContain(need);
        expect(seen).not.toContain(step.id);
        seen.add(step.id);
      }
    }
  });

  test('with external etcd: all masters join in parallel, after etcd has a quorum and the first API server runs', () => {
    const p = plan();
    expect(dependenciesOf(p, 'init/m1')).toContain('etcd-quorum/m1');
    expect(dependenciesOf(p, 'join/m3')).toContain('init/m1');
    expect(dependenciesOf(p, 'join/m3')).not.toContain('join/m2');
  });

  test('with stacked etcd: masters join one after the other, since each join adds an etcd member', () => {
    const p = plan({ topology: 'stacked' });
    expect(dependenciesOf(p, 'join/m3')).toContain('join/m2');
    expect(p.steps.map((s) => s.id)).not.toContain('etcd/m1');
  });

  test("marks only kubeadm's steps as irreversible, and sets up the endpoint before init", () => {
    const p = plan();
    const irreversible = p.steps.filter((s) => s.risk === 'irreversible').map((s) => s.id);
    expect(irreversible.sort()).toEqual(['init/m1', 'join/m2', 'join/m3', 'join/w1']);
    expect(dependenciesOf(p, 'init/m1')).toContain('endpoint/m1');
  });

  test('imports the images of the pod network while init runs, and on all masters before its manifest is applied', () => {
    const p = plan();
    const imported = (id: string) => stepOf(p, id).resources.flatMap((one) => (one.kind === 'images' ? one.images : []));
    expect(
      imported('images/m1')
        .map(({ name }) => name)
        .join(),
    ).toMatch(/flannel/);
    expect(
      imported('control-plane-images/m1')
        .map(({ name }) => name)
        .join(),
    ).toMatch(/kube-apiserver.*kube-proxy.*coredns/);
    expect(dependenciesOf(p, 'init/m1')).not.toContain('images/m1');
    expect([...dependenciesOf(p, 'flannel/m1')]).toEqual(expect.arrayContaining(['images/m1', 'images/m2', 'images/m3']));
  });

  test('with external etcd: no member starts before all have the binary, and the quorum check waits for all', () => {
    const p = plan();
    const masterSteps = (title: string) => ['m1', 'm2', 'm3'].map((host) => `${title}/${host}`);
    for (const member of masterSteps('etcd')) expect(stepOf(p, member).needs).toEqual(masterSteps('etcd-program'));
    expect(stepOf(p, 'etcd-quorum/m1').needs).toEqual(masterSteps('etcd'));
  });

  test('runs kubeadm init only if the host has not completed a deployment and its etcd is empty', () => {
    const guardOf = (p: Plan) => resources(p, 'm1', 'command').find(({ argv }) => argv.includes('init'))?.guard;
    expect(guardOf(plan({ topology: 'stacked' }))).toEqual({
      absent: layout.completed,
      printsNothing: ['sh', '-c', expect.stringContaining('/registry/'), '/var/lib/etcd/member'],
    });
    const { absent, printsNothing: silent } = guardOf(plan()) ?? {};
    expect(absent).toBe(layout.completed);
    expect(silent?.[0]).toBe(`${layout.bin}/etcdctl`);
    expect(silent?.slice(-5)).toEqual(['get', '/registry/', '--prefix', '--keys-only', '--limit=1']);
  });

  test('lets workers join after the init, without waiting for the other masters', () => {
    expect(
      [...dependenciesOf(plan(), 'join/w1')].filter((id) => id.endsWith('/m2') && !id.startsWith('etcd') && id !== 'prepare/m2'),
    ).toEqual([]);
  });

  test('gives workers no CA key, no etcd and no control-plane image', () => {
    const p = plan();
    expect(resources(p, 'w1', 'file').map((f) => f.path)).not.toContain('/etc/kubernetes/pki/ca.key');
    const names = resources(p, 'w1', 'images').flatMap((r) => r.images.map((i) => i.name));
    expect(names.filter((name) => /apiserver|scheduler|controller|etcd|keepalived/.test(name))).toEqual([]);
    expect(names).toContain('registry.k8s.io/pause:1.0');
    expect(resources(p, 'w1', 'binary').map((b) => b.path)).not.toContain('/opt/barque/bin/etcd');
  });

  test('contains no private key: keys are resolved at run time, and written to files that only root can read', () => {
    for (const topology of ['external', 'stacked'] as const) {
      const p = plan({ topology });
      const keys = ['m1', 'm2', 'm3', 'w1'].flatMap((h) => resources(p, h, 'file')).filter((f) => f.path.endsWith('.key'));
      expect(keys.length).toBeGreaterThan(9);
      for (const key of keys) expect(key).toMatchObject({ mode: 0o600, content: [{ encoding: 'utf8' }] });
    }
  });

  test('passes the join credential to the join only, not into a permanent file', () => {
    const p = plan();
    expect(resources(p, 'w1', 'command')[0]?.inputs?.map((f) => f.path)).toEqual(['/etc/barque/join.conf']);
    expect(resources(p, 'w1', 'file').map((f) => f.path)).not.toContain('/etc/barque/join.conf');
  });

  test('configures time sync, if the spec enables it, in a skippable step that later steps wait for', () => {
    const spec = { ...buildTestSpec(), time: { source: 'servers' as const, servers: ['10.0.0.1'] } };
    const p = buildTestPlan(spec);
    expect(stepOf(p, 'time/w1')).toMatchObject({ phase: 'prepare', needs: ['prepare/w1'], skippable: true });
    expect(stepOf(p, 'runtime/w1').needs).toEqual(['time/w1', 'time/m1']);
    expect(stepOf(p, 'prepare/w1')).toMatchObject({ skippable: false });
    expect(plan().steps.map((s) => s.title)).not.toContain('time');
  });

  test('installs Helm after the system pods are Ready, but runs the final clean-up of masters without waiting for them', () => {
    const p = plan();
    expect(dependenciesOf(p, 'helm/m2')).toContain('system-pods-ready/m1');
    expect(dependenciesOf(p, 'hand-over/m2')).not.toContain('system-pods-ready/m1');
    expect([...dependenciesOf(p, 'empty-stores/m2')]).toEqual(expect.arrayContaining(['helm/m2', 'hand-over/m2']));
  });

  test('keeps the order of phases on each host', () => {
    const order = plan()
      .steps.filter((s) => s.host === 'w1')
      .map((s) => phases.indexOf(s.phase));
    expect(order).toEqual([...order].sort((a, b) => a - b));
  });
});

describe('readiness probes in a plan', () => {
  const readinessProbes = (fullPlan: Plan, host: string) =>
    new Map(
      resources(fullPlan, host, 'service').flatMap(({ unit, readinessProbe }) =>
        readinessProbe ? [[unit, readinessProbe] as const] : [],
      ),
    );

  test('cover containerd on every node, etcd on masters, and the kubelet after it has joined', () => {
    expect([...readinessProbes(plan(), 'm1').keys()]).toEqual([
      'barque-containerd.service',
      'barque-etcd.service',
      'kubelet.service',
    ]);
    expect([...readinessProbes(plan(), 'w1').keys()]).toEqual(['barque-containerd.service', 'kubelet.service']);
    expect(dependenciesOf(plan(), 'kubelet/w1')).toContain('join/w1');
    expect(dependenciesOf(plan(), 'kubelet/m1')).toContain('init/m1');
  });

  test('do not restart an etcd member that is not ready, and list all its peers', () => {
    const { restart, others } = readinessProbes(plan(), 'm2').get('barque-etcd.service') ?? {};
    expect(restart).toBe(false);
    expect(others?.map(({ name }) => name)).toEqual(['m1', 'm3']);
  });

  test('use etcdctl only after it is installed', () => {
    const fullPlan = plan();
    const done = dependenciesOf(fullPlan, 'etcd/m2').add('etcd/m2');
    const steps = fullPlan.steps.filter(({ id, host }) => done.has(id) && host === 'm2');
    const installed = steps.flatMap((step) => step.resources).flatMap((r) => (r.kind === 'binary' ? [r.path] : []));
    expect(installed).toContain('/opt/barque/bin/etcdctl');
  });
});
