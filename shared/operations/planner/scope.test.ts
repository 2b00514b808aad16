import { describe, expect, test } from 'vitest';
import { buildTestRecord } from '../../../test/fixtures/cluster.ts';
import { dependenciesOf } from '../../../test/fixtures/plan.ts';
import { buildTestBundle, clusterUid, buildAllFacts, buildTestSpec } from '../../../test/fixtures/site.ts';
import { buildFollowScope as follow } from '../../../test/fixtures/scope.ts';
import type { Scope } from '../../cluster/changes.ts';
import { mutableSettings } from '../../cluster/mutability.ts';
import type { Plan, Step } from '../../plan/plan.ts';
import { clusterSpec } from '../../spec/cluster-spec.ts';
import { assembleSite } from '../../cluster/site.ts';
import type { DuePart } from './parts/due.ts';
import { renderParts } from './parts/render.ts';
import { planSite } from './plan.ts';
import { deferredForUnreachable } from './scope.ts';

const spec = clusterSpec.parse({ ...buildTestSpec({ workers: 2 }), registry: { kind: 'cluster' }, mutualTrust: true });
const trust = new Map(spec.nodes.map(({ name }) => [name, `ssh-ed25519 ${name}`]));

/** The file that exists if a master's Keepalived can reload its peers without a restart. */
const revisionFile = '/run/barque/keepalived/revision';

/** A cluster of m1 to m3, w1 and w2; the hosts in `unreachable` were not reached. */
function siteFor(scope: Scope, unreachable: readonly string[], present: readonly string[] = [revisionFile]) {
  const stage = scope.kind === 'create' ? 'init-started' : 'deployed';
  const facts = new Map(
    [...buildAllFacts(spec, { m1: { present: [...present] } })].filter(([name]) => !unreachable.includes(name)),
  );
  return {
    ...assembleSite(spec, clusterUid, facts, buildTestBundle(spec), { record: buildTestRecord(spec, stage), scope }),
    nodeSshPublicKeys: trust,
  };
}

function planFor(scope: Scope, unreachable: readonly string[] = [], present: readonly string[] = [revisionFile]): Plan {
  return planSite(siteFor(scope, unreachable, present));
}
/** The plan that gives the cluster its registry. */
const planRegistry = (joining: readonly string[] = []): Plan =>
  planSite({
    ...siteFor(follow({ joining: new Set(joining), settings: new Set(['registry']) }), []),
    previousSpecs: [{ ...spec, registry: undefined }],
  });
const changeSteps = ({ steps }: Plan) => steps.filter(({ phase }) => phase !== 'verify');
const ids = (plan: Plan) => changeSteps(plan).map(({ id }) => id);
const orderingOf = (plan: Plan, title: string) =>
  changeSteps(plan)
    .filter((step) => step.title === title)
    .map(({ host, needs }) => [host, needs.filter((need) => need.startsWith(`${title}/`))]);

describe('a plan for an existing cluster', () => {
  test('has only health checks if nothing has changed', () => {
    const plan = planFor(follow({}));
    expect([ids(plan), plan.steps.length > 0]).toEqual([[], true]);
  });

  test('checks nodes and system pods in parallel, but only if nothing is changed', () => {
    const needsOf = (plan: Plan, title: string) => plan.steps.find((step) => step.title === title)?.needs;
    expect(needsOf(planFor(follow({})), 'system-pods-ready')).toEqual([]);
    expect(needsOf(planFor(follow({})), 'pod-network')).toEqual(['nodes-ready/m1', 'system-pods-ready/m1']);
    expect(needsOf(planFor(follow({ joining: new Set(['w2']) })), 'system-pods-ready')).toEqual(['nodes-ready/m1']);
  });

  test('restarts a service on one node after the other', () => {
    const plan = planRegistry();
    expect(orderingOf(plan, 'runtime')).toEqual([
      ['m1', []],
      ['m2', ['runtime/m1']],
      ['m3', ['runtime/m2']],
      ['w1', ['runtime/m3']],
      ['w2', ['runtime/w1']],
    ]);
    expect(orderingOf(plan, 'registry')).toEqual([
      ['m1', []],
      ['m2', ['registry/m1']],
      ['m3', ['registry/m2']],
    ]);
  });

  test('lets a new node join without waiting for restarts on others', () => {
    const plan = planRegistry(['w1']);
    expect(Object.fromEntries(orderingOf(plan, 'runtime'))).toMatchObject({ w1: [], w2: ['runtime/m3'] });
  });

  test('postpones storing the spec on an unreachable master, and updating /etc/hosts on every unreachable node', () => {
    const changed = follow({ settings: new Set(['mutualTrust']) });
    expect(deferredForUnreachable(siteFor(changed, ['m3', 'w1']))).toEqual(['hand-over/m3']);
    const deferred = deferredForUnreachable(siteFor(follow({ joining: new Set(['w2']) }), ['m3', 'w1']));
    expect(deferred).toEqual(expect.arrayContaining(['hand-over/m3', 'prepare/m3', 'prepare/w1']));
    expect(deferred).not.toContain('hand-over/w1');
    expect(deferredForUnreachable(siteFor(follow({}), ['m3']))).toEqual([]);
  });

  test('changes the SSH trust of existing nodes only if all of them are reachable', () => {
    const trustHosts = (plan: Plan) => changeSteps(plan).flatMap(({ title, host }) => (title === 'trust' ? [host] : []));
    expect(trustHosts(planFor(follow({ joining: new Set(['w2']) })))).toEqual(['m1', 'm2', 'm3', 'w1', 'w2']);
    expect(trustHosts(planFor(follow({ joining: new Set(['w2']) }), ['m3']))).toEqual(['w2']);
  });

  test('skips only the etcd health check if a member is offline', () => {
    const healthChecks = (plan: Plan) => plan.steps.filter(({ phase }) => phase === 'verify').map(({ title }) => title);
    expect(healthChecks(planFor(follow({})))).toContain('etcd-health');
    expect(healthChecks(planFor(follow({}), ['w2']))).toContain('etcd-health');
    const without = healthChecks(planFor(follow({}), ['m3']));
    expect(without).not.toContain('etcd-health');
    expect(without).toContain('nodes-ready');
  });

  describe('with joining masters', () => {
    const plan = planFor(follow({ joining: new Set(['m2', 'm3']) }));
    const stepOf = (id: string) => plan.steps.find((step) => step.id === id) ?? expect.unreachable();
    const resourceNames = (id: string) =>
      stepOf(id).resources.map((resource) => ('path' in resource ? resource.path : resource.kind).replace(/^.*\//, ''));

    test('adds and promotes their etcd members one at a time, through an existing master', () => {
      expect(stepOf('etcd-place/m2')).toMatchObject({ host: 'm1', needs: ['etcd-program/m2'] });
      expect(stepOf('etcd/m2')).toMatchObject({ host: 'm2', needs: ['etcd-place/m2'] });
      expect(stepOf('etcd-vote/m2')).toMatchObject({ host: 'm1', needs: ['etcd/m2'] });
      expect(stepOf('etcd-place/m3').needs).toEqual(['etcd-program/m3', 'etcd-vote/m2']);
      expect(stepOf('join/m3').needs).toContain('etcd-vote/m3');
    });

    test('joins them one at a time, even with external etcd', () => {
      expect(orderingOf(plan, 'join')).toEqual([
        ['m2', []],
        ['m3', ['join/m2']],
      ]);
    });

    test("updates only the node lists on existing hosts, and starts a new master's Keepalived after its peers know it", () => {
      const [prepared, runtime] = [resourceNames('prepare/m1'), resourceNames('runtime/m1')];
      expect([prepared, [...new Set(runtime)], resourceNames('endpoint/m1')]).toEqual([
        ['hosts'],
        ['hosts.toml'],
        ['check-api', 'keepalived.conf', 'reload'],
      ]);
      expect(
        ids(plan)
          .filter((id) => id.endsWith('/m1'))
          .sort(),
      ).toEqual(['endpoint/m1', 'hand-over/m1', 'prepare/m1', 'runtime/m1', 'store-settings/m1', 'trust/m1']);
      expect(stepOf('endpoint/m3').needs).toEqual(['join/m3', 'endpoint/m1']);
    });

    test('restarts Keepalived one master at a time if an earlier Barque version deployed it without reload support', () => {
      const { steps } = planFor(follow({ joining: new Set(['m3']) }), [], []);
      const [first, second] = ['endpoint/m1', 'endpoint/m2'].map((id) => steps.find((step) => step.id === id));
      expect(first?.resources.map(({ kind }) => kind).filter((kind) => kind !== 'absent')).toEqual([
        ...['images', 'file', 'file', 'directory', 'file', 'reload', 'static-pods'],
      ]);
      expect(second?.needs.filter((id) => id.startsWith('endpoint/'))).toEqual(['endpoint/m1']);
    });

    test('lets a new etcd member start without data only until kubeadm join', () => {
      expect(resourceNames('etcd/m2')).toContain('etcd-founding');
      expect(stepOf('join/m2').resources).toContainEqual({ kind: 'absent', path: '/var/lib/barque/etcd-founding' });
      const settings = stepOf('etcd/m2').resources.find((one) => one.kind === 'file' && one.path.endsWith('etcd.env'));
      expect(settings).toMatchObject({
        content: expect.arrayContaining([expect.stringContaining('_STATE=existing\n')]) as unknown,
      });
    });

    test('does not restart an etcd member that an earlier attempt started', () => {
      const resumed = planFor(follow({ joining: new Set(['m3']), startedMembers: new Set(['m3']) }));
      expect(ids(resumed).filter((id) => id.startsWith('etcd'))).toEqual(['etcd-vote/m3']);
    });
  });

  test('retries the steps that the latest run skipped, and plans no others', () => {
    expect(ids(planFor(follow({ skippedSteps: new Set(['helm/m2']) })))).toEqual(['helm/m2']);
  });
});

test('adds a new master to the node-local load balancers of all workers in parallel', () => {
  const balanced = clusterSpec.parse({ ...spec, endpoint: { kind: 'node-local' } });
  const known = { record: buildTestRecord(balanced, 'deployed'), scope: follow({ joining: new Set(['m3']) }) };
  const plan = planSite(assembleSite(balanced, clusterUid, buildAllFacts(balanced), buildTestBundle(balanced), known));
  expect(orderingOf(plan, 'node-local-balancer')).toEqual([
    ['w1', []],
    ['w2', []],
  ]);
});

test('a plan that continues creating a cluster does not touch or wait for etcd members that are healthy', () => {
  const plan = planFor({ kind: 'create', initStarted: true, healthyMasters: new Set(['m1', 'm2']) });
  expect(ids(plan).filter((id) => /^etcd(-program)?\//.test(id))).toEqual(['etcd-program/m3', 'etcd/m3']);
  const known = new Set(plan.steps.map(({ id }) => id));
  expect(plan.steps.flatMap(({ needs }) => needs.filter((need) => !known.has(need)))).toEqual([]);
  expect(plan.steps.find(({ id }) => id === 'etcd-quorum/m1')?.needs).toEqual(['etcd/m3', 'prepare/m1']);
});

describe.each([[[]], [['w2']], [['m3']]])('the order of changes to an existing cluster, with %j joining', (joining) => {
  const rich = clusterSpec.parse({
    ...spec,
    packages: ['socat'],
    time: { source: 'first-master' },
    selinux: 'permissive',
    hardening: 'strict',
    backup: {},
    certificates: { autoRenew: true },
  });
  const host = { firewalls: ['ufw'], selinux: 'enforcing' as const, os: { id: 'debian', version: '12', name: 'Debian' } };
  const facts = buildAllFacts(rich, Object.fromEntries(rich.nodes.map(({ name }) => [name, host])));
  const bundle = buildTestBundle(rich);
  const socat = { name: 'socat', version: '1', file: 'socat.deb', digest: `sha256:${'1'.repeat(64)}`, size: 1 };
  const parts = [...bundle.parts, { kind: 'os-package', arch: 'amd64', os: 'debian12', ...socat } as const];
  const siteOf = (scope: Scope) => ({
    ...assembleSite(rich, clusterUid, facts, { ...bundle, parts }, { record: buildTestRecord(rich), scope }),
    nodeSshPublicKeys: trust,
  });
  const plan = (scope: Scope, due: readonly DuePart[] = []) => planSite(siteOf(scope), due);
  const allParts = renderParts(siteOf(follow({ joining: new Set(joining) }))).parts.map((part) => ({ ...part, restarts: true }));
  const partNames = [...new Set(allParts.map(({ name }) => name))];
  const deployment = plan({ kind: 'create', initStarted: false, healthyMasters: new Set() });
  const skippable = deployment.steps.filter((step) => step.skippable).map(({ id }) => id);
  const planChange = (changes: Parameters<typeof follow>[0], due?: readonly DuePart[]) =>
    plan(follow({ ...changes, joining: new Set(joining) }), due);
  const plans = [
    ...partNames.map((name) =>
      planChange(
        {},
        allParts.filter((part) => part.name === name),
      ),
    ),
    planChange({ settings: new Set(mutableSettings) }, allParts),
    planChange({ settings: new Set(mutableSettings), skippedSteps: new Set(skippable) }, allParts),
    planChange({ skippedSteps: new Set(skippable) }),
  ].filter((one) => ids(one).length > 0);
  /** The pairs of steps, in any plan, in which the second does not wait for the first although it must. */
  const unordered = (mustWait: (first: Step, second: Step) => boolean) =>
    plans.flatMap((one) =>
      one.steps.flatMap((second) => {
        const awaited = dependenciesOf(one, second.id);
        return one.steps
          .filter((first) => !awaited.has(first.id) && mustWait(first, second))
          .map((first) => `${first.id} ${second.id}`);
      }),
    );

  test('deletes the uploaded files and checks the cluster only after every change, such as installing packages', () => {
    expect(plans.flatMap(ids)).toEqual(expect.arrayContaining(['os-packages/m2', 'firewall/m2', 'selinux/m2', 'runtime/m2']));
    const comesLast = ({ phase }: Step) => phase === 'verify' || phase === 'hand-over';
    expect(unordered((first, second) => !comesLast(first) && first.phase !== 'add-ons' && comesLast(second))).toEqual([]);
  });

  test('keeps the order that a deployment has on each node', () => {
    const deployed = new Map(deployment.steps.map(({ id }) => [id, dependenciesOf(deployment, id)]));
    // only in a new cluster do add-ons wait for the check of the system pods
    const changesFirst = (first: Step, second: Step) =>
      first.phase !== 'verify' && deployed.get(second.id)?.has(first.id) === true;
    expect(unordered((first, second) => first.host === second.host && changesFirst(first, second))).toEqual([]);
  });
});
