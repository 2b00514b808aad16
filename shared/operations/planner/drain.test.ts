import { describe, expect, test } from 'vitest';
import { foundWith } from '../../../test/fixtures/found-cluster.ts';
import { specOf } from '../../../test/fixtures/site.ts';
import { podsNotReady } from '../../cluster/health/pods-ready.ts';
import { maintenance } from '../node-maintenance/maintenance.ts';
import type { Planner } from '../operation.ts';
import { reboot } from '../reboot/reboot.ts';
import { leave } from '../remove-node/leave.ts';
import { cordonsQuery, drainCosts } from './drain.ts';
import { planOf } from './plan.ts';
import { unreadyPods, unreadyPodsQuery } from './unready-pods.ts';
import { type HostQuery, type HostQueryResult, indexAnswers } from '../queries.ts';
import { planWith } from '../queries.fixture.ts';
import { budgetsQuery, podsQuery, volumesQuery } from '../../cluster/eviction.ts';
import { nodeImagesQuery } from '../../cluster/node-images.ts';
import { barqueLayout } from '../../model/layout.ts';

const m1 = { name: 'm1', layout: barqueLayout };
const listed = (...items: object[]): HostQueryResult => ({ status: 0, output: JSON.stringify({ items }) });
const now = Date.parse('2026-03-01T12:00:00Z');

function costsWith({ volumes = listed(), budgets = listed(), pods = listed(), images = { status: 0, output: '' } }) {
  const results = [
    [volumesQuery(barqueLayout), volumes],
    [budgetsQuery(barqueLayout), budgets],
    [podsQuery(barqueLayout, 'w1'), pods],
    [nodeImagesQuery(barqueLayout), images],
  ] as const;
  return drainCosts(
    m1,
    [{ name: 'w1', hostname: 'w1' }],
    indexAnswers(results.map(([argv, result]) => [{ host: 'm1', argv }, result])),
    { now },
  );
}

describe('the forecast of a drain', () => {
  const pod = (metadata: object = {}, spec: object = {}, status: object = {}) => ({
    metadata: {
      namespace: 'mail',
      name: 'queue-1',
      labels: { app: 'queue' },
      ownerReferences: [{ kind: 'StatefulSet', controller: true }],
      ...metadata,
    },
    spec,
    status: { phase: 'Running', ...status },
  });
  const budget = (name: string, status: object, spec: object = {}) => ({
    metadata: { namespace: 'mail', name },
    spec: { selector: {}, ...spec },
    status,
  });
  const unready = pod({}, {}, { conditions: [{ type: 'Ready', status: 'False' }] });
  const [open, closed] = [{ disruptionsAllowed: 1 }, { disruptionsAllowed: 0 }];

  test.each<[string, object, object[], string[]]>([
    [
      'an owner that is not the controller',
      pod({ ownerReferences: [{ kind: 'ConfigMap' }] }),
      [],
      ['leave.bare-pods mail/queue-1'],
    ],
    [
      'a DaemonSet that is not the controller',
      pod({ ownerReferences: [{ kind: 'DaemonSet' }] }),
      [],
      ['leave.bare-pods mail/queue-1'],
    ],
    ['a mirror pod', pod({ ownerReferences: [], annotations: { 'kubernetes.io/config.mirror': 'x' } }), [], []],
    ['two budgets', pod(), [budget('a', open), budget('b', open)], ['leave.several-budgets mail/queue-1 (a, b)']],
    ['two budgets and a Pending pod', pod({}, {}, { phase: 'Pending' }), [budget('a', closed), budget('b', open)], []],
    ['an unhealthy pod under a disrupted budget', unready, [budget('a', closed)], ['leave.budget mail/a']],
    ['an unhealthy pod under AlwaysAllow', unready, [budget('a', closed, { unhealthyPodEvictionPolicy: 'AlwaysAllow' })], []],
    [
      'an unhealthy pod beside enough healthy ones',
      unready,
      [budget('a', { ...closed, currentHealthy: 2, desiredHealthy: 2 })],
      [],
    ],
    ['a long grace period', pod({}, { terminationGracePeriodSeconds: 900 }), [], ['leave.long-grace mail/queue-1 (900 s)']],
    [
      'a finalizer that holds',
      pod({ deletionTimestamp: '2026-03-01T11:00:00Z', finalizers: ['a.io/b'] }),
      [],
      ['leave.stuck-pods mail/queue-1 (a.io/b)'],
    ],
    ['a pod within its grace period', pod({ deletionTimestamp: '2026-03-01T12:00:20Z', finalizers: ['a.io/b'] }), [], []],
  ])('with %s', (_, one, budgets, expected) => {
    const { refused, warnings } = costsWith({ budgets: listed(...budgets), pods: listed(one) });
    expect([...refused, ...warnings].map(({ code, params }) => `${code} ${String(params['pods'] ?? params['budgets'])}`)).toEqual(
      expected,
    );
  });

  const app = 'docker.io/library/app:1';
  const node = (name: string, images: string[], taints = '') =>
    `${name}\t${taints}\t${images.map(() => 1).join(' ')}\t${images.join(' ')}\n`;
  const running = (spec: object = {}) => pod({}, { containers: [{ image: 'app:1' }], ...spec });
  const others = Array.from({ length: 50 }, (_, at) => `site.example/other:${at}`);
  const bound = { volumes: [{ persistentVolumeClaim: { claimName: 'data' } }] };

  test.each<[string, object, string[], string[]]>([
    ['no other node has', running(), [node('w2', ['pause'])], [app]],
    ['only a cordoned node has', running(), [node('w2', ['pause']), node('w3', [app], 'NoSchedule')], [app]],
    ['an init container needs', pod({}, { initContainers: [{ image: app }] }), [node('w2', ['pause'])], [app]],
    ['another worker has', running(), [node('w2', ['pause']), node('w3', [app])], []],
    ['a node with more images than it reports may have', running(), [node('w2', others)], []],
    ['a pod needs that has no other node to go to', running(), [node('m1', ['pause'], 'NoSchedule')], []],
    ['a pod with a local volume needs', running(bound), [node('w2', ['pause'])], []],
    [
      'a DaemonSet needs',
      { ...running(), metadata: { name: 'd', ownerReferences: [{ kind: 'DaemonSet', controller: true }] } },
      [node('w2', ['pause'])],
      [],
    ],
  ])('with an image that %s', (_, one, nodes, expected) => {
    const volume = { spec: { claimRef: { namespace: 'mail', name: 'data' }, nodeAffinity: ['w1'] } };
    const images = { status: 0, output: [node('w1', [app]), ...nodes].join('') };
    const { warnings } = costsWith({ volumes: listed(volume), pods: listed(one), images });
    expect(warnings.flatMap(({ code, params }) => (code === 'leave.local-images' ? params['images'] : []))).toEqual(expected);
  });
});

const cluster = foundWith(specOf({ workers: 3 }));
const [w1 = '', w2 = ''] = cluster.workers.map(({ hostname }) => hostname);

/** Plans with empty lists as answers, but for these. */
function planned<R>(planner: Planner<R>, request: R, ...given: (readonly [HostQuery, string])[]) {
  const intent = planWith(planner, cluster, request, ({ argv }) => {
    const [, output] = given.find(([query]) => query.argv.join() === argv.join()) ?? [];
    return output === undefined ? { ...listed(), status: argv[0] === 'test' ? 1 : 0 } : { status: 0, output };
  });
  const { steps } = planOf(cluster, intent.steps);
  return { ...intent, steps, needsOf: (id: string) => steps.find((step) => step.id === id)?.needs };
}
const rebooting = { operation: 'reboot', ordered: '20260301-120000' } as const;

test('no node is drained before the workloads of the one before it are available', () => {
  const nodes = ['w1', 'w2'];
  expect(planned(reboot, rebooting).needsOf('drain/w2')).toEqual(['await-workloads/w1']);
  expect(planned(maintenance, { operation: 'node-maintenance', action: 'drain', nodes }).needsOf('drain/w2')).toEqual([
    'await-shared-workloads/w1',
  ]);
  expect(planned(leave, { operation: 'leave', nodes }).needsOf('drain/w2')).toEqual(['await-shared-workloads/w1']);
});

test('a cordoned node is named, unless an interrupted turn has cordoned it', () => {
  const { warnings } = planned(reboot, rebooting, [cordonsQuery(m1), 'a /\nb true/\nc true/true\n']);
  expect(warnings).toMatchObject([{ code: 'node.stays-cordoned', params: { nodes: ['b'] } }]);
});

describe('a pod that is not Ready before the run', () => {
  const line = (name: string, kind: string, owner: string, hash = '') =>
    `${['kube-system', name, w1, 'Running', 'False', '', 'Always', kind, owner, hash, '', 'CrashLoopBackOff'].join('\t')}\n`;
  const output = line('audit-5d9c-aaaaa', 'ReplicaSet', 'audit-5d9c', '5d9c') + line('logs-bbbbb', 'DaemonSet', 'logs');

  test('is named, and neither it nor its successor is waited for; other pods are', () => {
    const { warnings, steps } = planned(reboot, rebooting, [unreadyPodsQuery(m1), output]);
    const pods = ['kube-system/audit-5d9c-aaaaa (CrashLoopBackOff)', 'kube-system/logs-bbbbb (CrashLoopBackOff)'];
    expect(warnings).toMatchObject([{ code: 'cluster.unready-pods', params: { pods } }]);
    const later = [
      `audit-5d9c-ccccc Running False ${w2}`,
      `audit-5d9c-ddddd Running False ${w2}`,
      `logs-eeeee Running False ${w2}`,
      `logs-bbbbb Running False ${w1}`,
    ].join('\n');
    const waitedFor = steps
      .flatMap(({ resources }) => resources)
      .flatMap((one) => (one.kind === 'proof' && one.proof.name === 'system-pods-ready' ? [one.proof.except] : []))
      .map((except) => podsNotReady(later, [], undefined, except).join());
    expect(new Set(waitedFor)).toEqual(new Set(['audit-5d9c-ddddd,logs-eeeee']));
  });

  test('is waited for after an interruption, if it is of the control plane or the network', () => {
    const own = {
      status: 0,
      output: line(`kube-scheduler-${w1}`, 'Node', w1) + line('kube-proxy-aaaaa', 'DaemonSet', 'kube-proxy'),
    };
    expect(unreadyPods(cluster, () => own, false).warnings).toMatchObject([{ params: { count: 2 } }]);
    expect(unreadyPods(cluster, () => own, true).warnings).toEqual([]);
  });
});

test('a reboot begins with the node that an interrupted turn has left cordoned', () => {
  const request = { operation: 'reboot', ordered: '20260301-120000' } as const;
  const { steps } = planned(reboot, request, [cordonsQuery(cluster.first), `${w1} /\n${w2} true/true\n`]);
  const drained = steps.flatMap(({ resources }) => resources).flatMap((one) => (one.kind === 'drained' ? [one.node] : []));
  expect(drained.slice(0, 2)).toEqual([w2, w1]);
});
