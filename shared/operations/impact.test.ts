import { describe, expect, test } from 'vitest';
import type { RotationPhase } from '../cluster/certificates/ca-change.ts';
import type { StepKind } from '../plan/step-kind.ts';
import * as core from '../plan/steps/core.ts';
import { drain } from '../plan/steps/node-lifecycle.ts';
import * as settings from '../plan/steps/settings.ts';
import { faultStep } from './drill/steps.ts';
import { type Impact, impactLines, nameGuard, type PlanFacts } from './impact.ts';
import { reboot } from './reboot/steps.ts';
import { allOperations, type AnyRequest, operationOf } from './requests.ts';
import { upgradeControlPlane } from './upgrade/steps.ts';

const on = (kind: StepKind, ...nodes: string[]): PlanFacts['steps'] =>
  nodes.map((node) => ({
    id: `${kind.title}/${node}`,
    title: kind.title,
    phase: 'control-plane',
    host: node,
    risk: kind === core.join ? 'irreversible' : 'reversible',
  }));

function impactOf(request: AnyRequest, steps: PlanFacts['steps'] = [], facts: Partial<PlanFacts> = {}): Impact {
  const plan = {
    steps,
    masters: ['m1', 'm2', 'm3'],
    takesBackup: false,
    isNewCluster: false,
    isAllAtOnce: false,
    typicalSeconds: 30,
    etcdHosts: facts.masters ?? ['m1', 'm2', 'm3'],
    ...facts,
  };
  const impact = operationOf(request).impact?.(request, plan);
  if (impact === undefined) throw new Error(`${request.operation} declares no impact`);
  return impact;
}

const apply: AnyRequest = { operation: 'deploy', bundle: 'b', accepted: [] };
const upgrade: AnyRequest = { operation: 'upgrade', bundle: 'b', accepted: [] };
const requestedAt = '20260101-000000';
const rotation = (phase: RotationPhase): AnyRequest => ({ operation: 'rotate-ca', phase, requestedAt });
const rebooting = (...nodes: string[]) => [...on(drain, ...nodes), ...on(reboot, ...nodes)];

test('every operation that asks for confirmation declares its impact', () => {
  // a verification is never confirmed
  const exempt = ['verify'];
  const undeclared = allOperations.flatMap(({ impact, request }) => (impact ? [] : [request.shape.operation.value]));
  expect(undeclared.filter((name) => !exempt.includes(name))).toEqual([]);
});

describe('the guard follows the risk', () => {
  test.each<[string, Impact, string | undefined]>([
    ['adding a worker', impactOf(apply, on(core.join, 'w2')), undefined],
    ['adding a master', impactOf(apply, on(core.join, 'm3')), 'prod'],
    ['the first deployment', impactOf(apply, on(core.join, 'w1'), { isNewCluster: true }), 'prod'],
    ['a backup', impactOf({ operation: 'back-up', name: requestedAt }), undefined],
    ['a shutdown', impactOf({ operation: 'shut-down' }), 'prod'],
    ['rebooting one worker', impactOf({ operation: 'reboot', requestedAt }, rebooting('w1')), undefined],
    ['rebooting the only master', impactOf({ operation: 'reboot', requestedAt }, rebooting('m1'), { masters: ['m1'] }), 'prod'],
    ['rebooting all nodes', impactOf({ operation: 'reboot', requestedAt }, rebooting('m1', 'm2', 'm3')), 'prod'],
    ['removing a node', impactOf({ operation: 'leave', nodes: ['w1'] }), 'w1'],
    ['removing two nodes', impactOf({ operation: 'leave', nodes: ['w1', 'w2'] }), 'prod'],
    ['trusting new CAs', impactOf(rotation('trust')), undefined],
    ['switching to them', impactOf(rotation('switch')), 'prod'],
    ['a restore', impactOf({ operation: 'restore', backup: requestedAt, requestedAt, cluster: 'prod' }), 'prod'],
  ])('%s', (_, impact, name) => expect(nameGuard(impact, 'prod', 'en')?.name).toBe(name));
});

test('a change of the hardening level names the restarts of the API servers, and their time', () => {
  const masters = ['m1', 'm2', 'm3'];
  const impact = impactOf(apply, [
    ...on(settings.changeKubelet, ...masters, 'w1'),
    ...on(settings.changeControlPlane, ...masters),
    ...on(settings.switchEncryption, ...masters),
  ]);
  expect(impactLines(impact, 'en')).toEqual([
    'Downtime: The API servers restart one at a time, so the API stays available. The kubelet restarts on 4 nodes, one node at a time. Your pods keep running.',
    'Lost: Nothing.',
    'Kept: All Kubernetes objects and the data in persistent volumes.',
    'Duration: About 5 minutes.',
  ]);
  expect(impactLines(impact, 'zh')[0]).toBe(
    '中断：API server 逐个重启，API 保持可用。4 个节点上的 kubelet 逐个重启。业务 Pod 继续运行。',
  );
});

test('an apply that turns off automatic renewal lists it as lost', () => {
  expect(impactOf(apply, [], { stopsAutoRenewal: true }).lost?.en).toMatch(/^Automatic certificate renewal/);
});

test('an upgrade of a single master warns that the API is unavailable, and counts each node once', () => {
  const steps = [...on(upgradeControlPlane, 'm1@1.35.1', 'm1@1.36.1'), ...on(drain, 'm1@nodes', 'w1@nodes')];
  expect(impactOf(upgrade, steps, { masters: ['m1'] }).interrupted?.en).toMatch(/^The API is unavailable.* from m1, w1 in turn/);
});

test('a reset promises a new backup only if its plan takes one', () => {
  const kept = (takesBackup: boolean) => impactOf({ operation: 'reset' }, [], { takesBackup }).kept.en;
  expect(kept(true)).toContain('a new one taken before the deletion');
  expect(kept(false)).toContain('no new one is taken');
});

test('the switch to new CAs says that older kubeconfigs lose the API, and does not promise to keep them', () => {
  const { lost, kept } = impactOf(rotation('switch'));
  expect(lost?.en).toContain('kubeconfigs from before the rotation');
  expect(kept.en).not.toMatch(/(existing|all) kubeconfigs/i);
});

test('a drill names the nodes that it stops, and unreachable pods only if it isolates a node', () => {
  const downtime = (steps: PlanFacts['steps']) =>
    impactOf({ operation: 'drill', requestedAt, reboot: 'w1' }, steps).interrupted?.en;
  expect(downtime(on(faultStep('worker-network'), 'prod'))).toMatch(/unreachable.* All pods on w1 stop/);
  expect(downtime([])).not.toContain('unreachable');
});
