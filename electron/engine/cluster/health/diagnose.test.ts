import { beforeEach, describe, expect, test } from 'vitest';
import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { explain, type Problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { createReconcileFixture, type ReconcileFixture } from '../../resources/reconciling.fixture.ts';
import { runHealthCheck } from './health-check.ts';

let host: ReconcileFixture;
beforeEach(() => {
  host = createReconcileFixture();
});

const hosts = (...names: readonly string[]) => names.map((name) => ({ name, hostname: name }));

/** Runs a health check with a zero timeout and returns its problem. */
const runToFailure = (healthCheck: HealthCheck): Promise<Problem> =>
  runHealthCheck(
    { kind: 'health-check', check: healthCheck, timeoutSeconds: 0 },
    host.context,
    new Map([['w1', host.node]]),
  ).then(
    () => Promise.reject(new Error('the health check passed')),
    (error: unknown) => {
      if (error instanceof ProblemError) return error.problems[0];
      throw error;
    },
  );

describe('a failed health check', () => {
  test("reports a node's conditions and the known causes in its kubelet's log", async () => {
    host.node.run = ([binary, ...args]) => {
      const command = args.join(' ');
      if (binary === 'sh') return { status: 0, output: 'noise\nrunning with swap on is not supported\n' };
      if (command.includes('.reason'))
        return { status: 0, output: 'm1: KubeletReady: fine\t\nw1: NodeStatusUnknown: silent\t\n' };
      return { status: 0, output: 'm1 True\nw1 Unknown\n' };
    };
    const { code, evidence } = await runToFailure({ name: 'nodes-ready', nodes: hosts('m1', 'w1') });
    expect(code).toBe('proof.failed');
    expect(evidence).toEqual(['running with swap on is not supported', 'w1: NodeStatusUnknown: silent']);
  });

  test("reports a pod's container logs, waiting reason and warning events", async () => {
    host.node.run = (argv) => {
      const command = argv.join(' ');
      if (command.includes(' logs pod/dns-1 '))
        return { status: 0, output: command.includes('--previous') ? 'loop detected\n' : '' };
      if (command.includes(' events ')) return { status: 0, output: 'dns-1: BackOff: Back-off\t\nother: x\t\n' };
      if (command.includes('.waiting.')) return { status: 0, output: 'dns-1:  CrashLoopBackOff back-off 5m0s\t\nproxy-1: \t\n' };
      return { status: 0, output: 'dns-1 Running False m1\nproxy-1 Running True m1\n' };
    };
    const { evidence } = await runToFailure({ name: 'system-pods-ready', namespaces: ['kube-system'] });
    expect(evidence).toEqual(['loop detected', 'dns-1:  CrashLoopBackOff back-off 5m0s', 'dns-1: BackOff: Back-off']);
  });

  test('omits events from before the pod was scheduled and started', async () => {
    const events = [
      'dns-1: FailedScheduling: 0/1 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/not-ready: }.',
      'dns-1: FailedCreatePodSandBox: open /run/flannel/subnet.env: no such file or directory',
      'dns-1: Unhealthy: Readiness probe failed: HTTP probe failed with statuscode: 503',
    ];
    let state = 'dns-1:   ';
    host.node.run = (argv) => {
      const command = argv.join(' ');
      if (command.includes(' logs ')) return { status: 0 };
      if (command.includes(' events ')) return { status: 0, output: events.join('\t\n') };
      return { status: 0, output: command.includes('.waiting.') ? state : 'dns-1 Running False m1\n' };
    };
    const healthCheck = { name: 'system-pods-ready', namespaces: ['kube-system'] } as const;
    expect((await runToFailure(healthCheck)).evidence).toEqual([events[2]]);
    state = 'dns-1:  ContainerCreating';
    expect((await runToFailure(healthCheck)).evidence).toEqual([state, events[1], events[2]]);
  });

  test("reports every line of an event's message", async () => {
    const event = 'dns-1: FailedMount: mount failed: exit status 32\nOutput: mount: bad option\t\nother: x\t\n';
    host.node.run = (argv) => {
      const command = argv.join(' ');
      if (command.includes(' logs ')) return { status: 0 };
      if (command.includes(' events ')) return { status: 0, output: event };
      return { status: 0, output: command.includes('.waiting.') ? 'dns-1:  ContainerCreating' : 'dns-1 Pending False m1\n' };
    };
    const { evidence } = await runToFailure({ name: 'system-pods-ready', namespaces: ['kube-system'] });
    expect(evidence).toContain('dns-1: FailedMount: Output: mount: bad option');
  });

  test('omits kubelet errors from before its latest successful start', async () => {
    host.node.run = ([binary, ...args]) => {
      if (binary === 'sh') return { status: 0, output: 'running with swap on is not supported\n] "Started kubelet"\n' };
      return { status: 0, output: args.join().includes('.reason') ? 'w1: KubeletNotReady: no network\n' : 'w1 False\n' };
    };
    expect((await runToFailure({ name: 'nodes-ready', nodes: hosts('w1') })).evidence).toEqual([
      'w1: KubeletNotReady: no network',
    ]);
  });

  test('still reports the original failure if the diagnostic commands fail too', async () => {
    host.node.run = () => ({ status: 1, errors: 'refused' });
    expect(await runToFailure({ name: 'nodes-ready', nodes: hosts('m1') })).toMatchObject({
      code: 'proof.failed',
      params: { amiss: ['api-silent: '] },
    });
  });
});

describe('a failed pod network test', () => {
  const routed = { name: 'pod-network', nodes: ['m1', 'w1'], image: 'busybox', dnsDomain: 'cluster.local' } as const;
  const vxlan = { ...routed, vxlanPort: 8472 };

  /** @param outputs what each of the two pods finds when it tries the layers; undefined if it cannot be asked */
  async function failWith(
    outputs: readonly (string | undefined)[],
    {
      check = vxlan,
      log = 'failed: dns:0/2 service',
      secondStarted = '2026-01-01T00:00:00Z',
    }: { check?: HealthCheck; log?: string; secondStarted?: string } = {},
  ) {
    const objects = `Service|page|10.96.4.7|||
Service|peers|None|||
Pod|proof-0|10.244.0.2|m1|2026-01-01T00:00:00Z|false
Pod|proof-1|10.244.1.2|w1|${secondStarted}|false
`;
    let targets: readonly string[] = [];
    host.node.run = (argv) => {
      if (argv.includes('services,pods')) return { status: 0, output: objects };
      if (argv.includes('logs')) return { status: 0, output: `[pod/proof-0/proof] ${log}\n` };
      if (!argv.includes('exec')) return { status: 0, output: 'proof-0 Running False m1\nproof-1 Running False w1\n' };
      targets = argv.slice(-2);
      const output = outputs[argv.includes('proof-0') ? 0 : 1];
      return output === undefined ? { status: 1 } : { status: 0, output };
    };
    const found = await runToFailure(check);
    const { what, remedies } = explain(found, 'en');
    return { params: found.params, targets, what, advice: [...new Set(remedies.join().match(/VXLAN|CNI|kube-proxy|CoreDNS/g))] };
  }

  test('blames pod-to-pod traffic if it fails in any pod, and VXLAN only if it is used', async () => {
    const outputs = ['dns page.\n', 'pod-to-pod 10.244.0.2\n'];
    expect(await failWith(outputs)).toMatchObject({
      params: { layer: 'pod-to-pod', amiss: ['unreached: proof-1 10.244.0.2 (w1 → m1)'], vxlanPort: 8472 },
      targets: ['10.244.0.2 10.244.1.2', '10.96.4.7'],
      what: 'Verification failed: pod-network (pods cannot reach each other)',
      advice: ['VXLAN', 'CNI'],
    });
    expect((await failWith(outputs, { check: routed })).advice).toEqual(['CNI']);
  });

  test('blames the Service, and not the DNS that needs one', async () => {
    expect(await failWith(['dns page.\n', 'service 10.96.4.7\n'])).toMatchObject({
      params: { layer: 'service', amiss: ['unreached: proof-1 10.96.4.7 (w1 → ClusterIP)'] },
      advice: ['kube-proxy'],
    });
  });

  test('blames DNS if the lower layers work', async () => {
    expect(await failWith(['dns page.\n', ''])).toMatchObject({
      params: { layer: 'dns', amiss: ['unresolved: proof-0 page. (m1)'] },
      advice: ['CoreDNS'],
    });
  });

  test.each([
    ['the pods have logged nothing', ['dns page.\n'], { log: '' }],
    ['the pods cannot be asked', [], {}],
    ['every layer works by now', ['', ''], {}],
    ['the Service has a pod that does not run', ['service 10.96.4.7\n'], { secondStarted: '' }],
  ])('blames no layer if %s', async (_, outputs, options) => {
    expect(await failWith(outputs, options)).toMatchObject({ params: { layer: 'unknown' }, advice: [] });
  });

  test('does not try to reach a pod that does not run', async () => {
    expect((await failWith([''], { secondStarted: '' })).targets).toEqual(['10.244.0.2', '10.96.4.7']);
  });
});
