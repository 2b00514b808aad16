import { describe, expect, test } from 'vitest';
import { buildObservedHosts, buildTestRecord } from '../../../test/fixtures/cluster.ts';
import { runCheckSummary, buildTestSite } from '../../../test/fixtures/findings.ts';
import { buildFollowScope } from '../../../test/fixtures/scope.ts';
import { buildTestPlan, buildTestSpec } from '../../../test/fixtures/site.ts';
import { settings } from '../../preflight/settings.ts';
import { changesBetween } from '../../cluster/changes.ts';
import { flowsToRole } from '../../needs/flows.ts';
import { planSite } from '../../operations/planner/plan.ts';
import { type ClusterSpec, clusterSpec } from '../../spec/cluster-spec.ts';
import { validateSpec } from '../../spec/rules.ts';
import type { Plan } from '../../plan/plan.ts';
import { plainWorker } from '../../spec/roles.ts';

const specWith = (plugin: object, more: object = {}): ClusterSpec =>
  clusterSpec.parse({ ...buildTestSpec(), network: { plugin }, ...more });
const cniManifest = ({ steps }: Plan): string =>
  steps
    .filter(({ phase }) => phase === 'network')
    .flatMap(({ resources }) => resources.flatMap((one) => (one.kind === 'manifest' ? [one.content] : [])))
    .join('');

describe.each([
  ['flannel', 8472, /"Port": 4790/],
  ['canal', 8472, /"Port":4790/],
  ['calico', 4789, /FELIX_VXLANPORT\n *value: ['"]4790/],
])('the VXLAN port of %s', (kind, defaultPort, inManifest) => {
  const [before, spec] = [specWith({ kind }), specWith({ kind, port: 4790 })];

  test('is consistent across the manifest, the firewall rules and the connectivity check', () => {
    const udp = (candidate: ClusterSpec) =>
      flowsToRole(plainWorker, candidate, 22).flatMap(({ protocol, port }) => (protocol === 'udp' ? [port] : []));
    expect([udp(before), udp(spec)]).toEqual([[defaultPort], [4790]]);
    expect(cniManifest(buildTestPlan(spec))).toMatch(inManifest);
  });

  test('is not written to a stored spec that did not set it', () => {
    expect(before.network.plugin).not.toHaveProperty('port');
  });

  test('can be changed on an existing cluster: firewalls first, then the pods are replaced', () => {
    const record = buildTestRecord(before);
    const { scope, refused } = changesBetween({ spec, record, state: { kind: 'running' }, observed: buildObservedHosts(spec) });
    expect(refused).toEqual([]);
    const plan = planSite(buildTestSite({ spec, known: { record, scope }, facts: { w1: { firewalls: ['firewalld'] } } }));
    expect(plan.steps.find(({ id }) => id === `${kind}/m1`)?.needs).toContain('firewall/w1');
    expect(plan.steps.map(({ id }) => id)).toContain('rolled-out/m1');
    const daemonSetText = (text: string) => text.slice(text.indexOf('kind: DaemonSet'));
    expect(daemonSetText(cniManifest(plan))).not.toEqual(daemonSetText(cniManifest(buildTestPlan(before))));
  });

  test('can be changed after a deployment has failed', () => {
    const state = { kind: 'partly-deployed', initStarted: true } as const;
    expect(
      changesBetween({ spec, record: buildTestRecord(before, 'init-started'), state, observed: buildObservedHosts(spec) })
        .refused,
    ).toEqual([]);
  });
});

test('Flannel gets the default port explicitly, or it would keep a VXLAN device with the previous port', () => {
  expect(cniManifest(buildTestPlan(specWith({ kind: 'flannel' })))).toContain('"Port": 8472');
});

test('a new port is refused if another process uses it, but not if an earlier attempt opened it', () => {
  const spec = specWith({ kind: 'flannel', port: 4790 });
  const facts = { w1: { listeners: [{ protocol: 'udp' as const, address: '0.0.0.0', port: 4790 }] } };
  const [record, scope] = [
    buildTestRecord(buildTestSpec()),
    buildFollowScope({ settings: new Set(['network.plugin.port'] as const) }),
  ];
  const portWarning = 'warning - check.vxlan-port-changes';
  expect(runCheckSummary(settings, { spec, facts, known: { record, scope } })).toEqual([
    portWarning,
    'blocker w1 check.port-taken',
  ]);
  expect(runCheckSummary(settings, { spec, facts, known: { record: { ...record, attempted: [spec] }, scope } })).toEqual([
    portWarning,
  ]);
});

test('the VXLAN port cannot be a NodePort or a port of an add-on', () => {
  const applications = [{ kind: 'metallb', addresses: ['10.0.0.200-10.0.0.220'] }];
  const refused = (port: number) => validateSpec(specWith({ kind: 'flannel', port }, { applications }));
  for (const port of [30_000, 7946])
    expect(refused(port)).toMatchObject([{ code: 'spec.port-taken', params: { path: 'network.plugin.port', port } }]);
  expect(refused(4790)).toEqual([]);
});
