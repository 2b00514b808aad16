import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { jsonPath } from '../../electron/engine/simulator/kubernetes/json-path.ts';
import { findWorkloadCause, workloadCauses } from '../../shared/causes/workloads.ts';
import { failures, podDetails } from '../../shared/cluster/diagnostics/failures.ts';
import { failureQueries, parseFailures, parsePodDetails, podQueries } from '../../shared/cluster/diagnostics/queries.ts';

interface Objects {
  readonly pods?: readonly object[];
  readonly events?: readonly object[];
  readonly claimEvents?: readonly object[];
  readonly claims?: readonly object[];
  readonly nodes?: readonly object[];
}

/** What kubectl prints for the queries. */
const answer = (queries: readonly string[][], { pods, events, claimEvents, claims, nodes }: Objects): string[] =>
  [pods, events, claimEvents, claims, nodes].map((items = [], index) =>
    jsonPath(queries[index]?.at(-1)?.slice('jsonpath='.length) ?? '', { items }),
  );
const mask = (text: string) => text.replaceAll('hunter22', '********');
const find = (objects: Objects) => failures.parse(parseFailures(answer(failureQueries, objects), 0, mask));
const causeOf = (objects: Objects) => findWorkloadCause(find(objects).pods[0]?.evidence ?? [])?.cause.id;

const uid = 'aaaaaaaa-0000-0000-0000-000000000001';
const pod = (status: object, spec: object = { nodeName: 'w1' }, name = 'web') => ({
  metadata: { namespace: 'shop', name, uid },
  spec,
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'False' }], ...status },
});
const container = (state: object, more: object = {}) => ({ name: 'app', image: 'app:1', ready: false, state, ...more });
const waiting = (reason: string, message = '', more: object = {}) =>
  pod({ containerStatuses: [container({ waiting: { reason, message } }, more)] });
const crashed = (exitCode: number, reason: string) =>
  waiting('CrashLoopBackOff', 'back-off 5m0s', { restartCount: 4, lastState: { terminated: { exitCode, reason } } });
const event = (reason: string, message: string, about: object = {}) => ({
  involvedObject: { namespace: 'shop', kind: 'Pod', name: 'web', uid, ...about },
  ...{ type: 'Warning', reason, message, lastTimestamp: '2026-01-01T00:00:00Z' },
});
const ready = pod({
  conditions: [{ type: 'Ready', status: 'True' }],
  containerStatuses: [container({ running: {} }, { ready: true })],
});

test('lists the pods that are not ready, failed ones last, and no completed ones', () => {
  const evicted = pod({ phase: 'Failed', reason: 'Evicted', message: 'The node was low on resource: memory.' }, {}, 'old');
  const found = find({ pods: [evicted, ready, pod({ phase: 'Succeeded' }), crashed(1, 'Error')] });
  expect(found.counts).toMatchObject({ allPods: 3, pods: 2 });
  expect(found.pods).toMatchObject([
    { name: 'web', node: 'w1', status: 'CrashLoopBackOff', restarts: 4 },
    { name: 'old', status: 'Evicted' },
  ]);
});

test('a failing init container gives the status, also among several containers', () => {
  const initContainerStatuses = [
    container({ waiting: { reason: 'ErrImagePull' } }),
    container({ waiting: { reason: 'PodInitializing' } }),
  ];
  expect(find({ pods: [pod({ phase: 'Pending', initContainerStatuses })] }).pods[0]?.status).toBe('Init:ErrImagePull');
});

describe('the cause of a pod', () => {
  const unschedulable = (message: string) => ({
    phase: 'Pending',
    conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }],
  });
  const notRunnable = 'unable to start container process: exec: "serve": executable file not found in $PATH';
  test.each([
    ['workload-image-missing', waiting('ImagePullBackOff', 'Back-off pulling image "example.com/web:1"')],
    ['container-exited', crashed(1, 'Error')],
    ['container-oom-killed', crashed(137, 'OOMKilled')],
    ['referenced-object-missing', waiting('CreateContainerConfigError', 'secret "db" not found')],
    ['container-command-missing', waiting('RunContainerError', notRunnable)],
    ['no-room-for-pod', pod(unschedulable('0/3 nodes are available: 3 Insufficient cpu.'), {})],
  ])('is %s', (id, failing) => expect(causeOf({ pods: [failing] })).toBe(id));

  test('is that of its claim, whose event has the type Normal', () => {
    const volumes = [{ persistentVolumeClaim: { claimName: 'data' } }];
    const message = 'no persistent volumes available for this claim and no storage class is set';
    const objects = {
      pods: [pod(unschedulable('0/2 nodes are available: pod has unbound immediate PersistentVolumeClaims.'), { volumes })],
      claims: ['Pending', 'Bound'].map((phase) => ({ metadata: { namespace: 'shop', name: 'data', uid }, status: { phase } })),
      claimEvents: [{ ...event('FailedBinding', message, { kind: 'PersistentVolumeClaim', name: 'data' }), type: 'Normal' }],
    };
    expect(causeOf(objects)).toBe('no-default-storage-class');
    expect(find(objects).claims).toMatchObject([{ name: 'data', status: 'Pending', evidence: [`FailedBinding: ${message}`] }]);
  });

  test('is its node if that has stopped reporting, whatever the node reported last', () => {
    const conditions = [{ type: 'Ready', status: 'Unknown', message: 'Kubelet stopped posting node status.' }];
    expect(causeOf({ pods: [crashed(1, 'Error')], nodes: [{ metadata: { name: 'w1' }, status: { conditions } }] })).toBe(
      'node-silent',
    );
  });

  test('is not taken from an event about an earlier state, or about an earlier pod with its name', () => {
    const running = pod({ containerStatuses: [container({ running: {} })] });
    const probe = 'Readiness probe failed: HTTP probe failed with statuscode: 500';
    const past = [event('Failed', 'Failed to pull image "app:1"'), event('Unhealthy', probe, { uid: uid.replace(/1$/, '2') })];
    expect(causeOf({ pods: [running], events: past })).toBeUndefined();
    expect(causeOf({ pods: [running], events: [...past, event('Unhealthy', probe)] })).toBe('probe-fails');
  });

  test('has no pattern that could backtrack catastrophically, and no Chinese text without Chinese', () => {
    for (const { id, pattern, messages } of workloadCauses) {
      expect([id, pattern.source]).toEqual([id, expect.not.stringMatching(/[*+}][^()]*\)[*+{]/)]);
      expect(messages.zh('x', 'x').what).toMatch(/\p{Script=Han}/u);
    }
  });
});

test('texts are masked, bounded and free of control characters, and long lists are cut but counted', () => {
  const message = `password hunter22 \u001b[2J\u202e${'x'.repeat(5000)}\nsecond line`;
  const found = find({
    pods: Array.from({ length: 250 }, () => waiting('Error', message)),
    events: Array.from({ length: 300 }, () => event('Failed', message)),
  });
  expect([found.counts.pods, found.pods.length, found.counts.warnings, found.warnings.length]).toEqual([250, 200, 300, 200]);
  for (const text of [found.pods[0]?.evidence[0], found.warnings[0]?.message])
    expect(text).toMatch(/password \*{8} [ -~]{900,1000}$/);
});

test('an event of the scheduler, which has no lastTimestamp, has its time and sorts before older ones', () => {
  const eventTime = '2026-01-02T00:00:00.000001Z';
  const events = [event('BackOff', ''), { ...event('FailedScheduling', ''), lastTimestamp: null, eventTime }];
  expect(find({ events }).warnings[0]).toMatchObject({ reason: 'FailedScheduling', at: Date.parse(eventTime) });
});

test('a pod’s details have all its containers with their last exit; a pod that is gone has none', () => {
  const details = (objects: Objects) => parsePodDetails(answer(podQueries('shop', 'web'), objects), 0, mask);
  const sidecar = container({ running: {} }, { name: 'proxy', ready: true });
  const failing = container(
    { waiting: { reason: 'CrashLoopBackOff' } },
    { lastState: { terminated: { exitCode: 3, reason: 'Error' } } },
  );
  expect(
    details({ pods: [pod({ containerStatuses: [sidecar, failing] })], events: [event('BackOff', 'Back-off')] }),
  ).toMatchObject({
    containers: [
      { name: 'proxy', isReady: true },
      { name: 'app', lastExit: { code: 3 } },
    ],
    events: [{ reason: 'BackOff' }],
  });
  expect(details({})).toBeUndefined();
});

test('a container that is caught running between two crashes still shows its exit, for ten minutes', () => {
  const finishedAt = '2026-01-01T00:00:00Z';
  const restarted = container(
    { running: {} },
    { ready: true, lastState: { terminated: { exitCode: 3, reason: 'Error', finishedAt } } },
  );
  const pods = [pod({ conditions: [{ type: 'Ready', status: 'True' }], containerStatuses: [restarted] })];
  const evidenceAfter = (minutes: number) =>
    parsePodDetails(answer(podQueries('shop', 'web'), { pods }), Date.parse(finishedAt) + minutes * 60_000, mask)?.evidence;
  expect(evidenceAfter(1)).toEqual(['container app exited with code 3 (Error)']);
  expect(evidenceAfter(11)).toEqual([]);
});

test('any answer gives a valid result', () => {
  const field = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.json({ maxDepth: 2 }),
    fc.constantFrom('shop', 'Pod', '', '1e99', 'Failed'),
  );
  const rows = fc.array(fc.array(field, { maxLength: 16, size: 'max' }).map((fields) => ['a', 'b', ...fields].join('\t')));
  fc.assert(
    fc.property(
      fc.array(
        rows.map((lines) => lines.join('\n')),
        { minLength: 5, maxLength: 5 },
      ),
      (answers) => {
        expect(failures.safeParse(parseFailures(answers, 0, mask)).error).toBeUndefined();
        expect(podDetails.optional().safeParse(parsePodDetails(answers, 0, mask)).error).toBeUndefined();
      },
    ),
    { seed: 62, numRuns: 20 },
  );
});
