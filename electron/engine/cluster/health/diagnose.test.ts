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
      if (binary === 'journalctl') return { status: 0, output: 'noise\nrunning with swap on is not supported\n' };
      if (command.includes('.reason')) return { status: 0, output: 'm1: KubeletReady: fine\nw1: NodeStatusUnknown: silent\n' };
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
      if (command.includes(' events ')) return { status: 0, output: 'dns-1: BackOff: Back-off\nother: x\n' };
      if (command.includes('.waiting.')) return { status: 0, output: 'dns-1:  CrashLoopBackOff back-off 5m0s\nproxy-1: \n' };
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
      if (command.includes(' events ')) return { status: 0, output: events.join('\n') };
      return { status: 0, output: command.includes('.waiting.') ? state : 'dns-1 Running False m1\n' };
    };
    const healthCheck = { name: 'system-pods-ready', namespaces: ['kube-system'] } as const;
    expect((await runToFailure(healthCheck)).evidence).toEqual([events[2]]);
    state = 'dns-1:  ContainerCreating';
    expect((await runToFailure(healthCheck)).evidence).toEqual([state, events[1], events[2]]);
  });

  test('omits kubelet errors from before its latest successful start', async () => {
    host.node.run = ([binary, ...args]) => {
      if (binary === 'journalctl') return { status: 0, output: 'running with swap on is not supported\n] "Started kubelet"\n' };
      return { status: 0, output: args.join().includes('.reason') ? 'w1: KubeletNotReady: no network\n' : 'w1 False\n' };
    };
    expect((await runToFailure({ name: 'nodes-ready', nodes: hosts('w1') })).evidence).toEqual([
      'w1: KubeletNotReady: no network',
    ]);
  });

  test('suggests VXLAN causes and remedies if running pods cannot reach each other over VXLAN', async () => {
    let log = '[pod/proof-1/proof] failed: 10.244.1.2\n';
    host.node.run = (argv) => ({ status: 0, output: argv.includes('logs') ? log : 'proof-1 Running False m1\n' });
    const routed = { name: 'pod-network', nodes: ['m1', 'w1'], image: 'busybox', dnsDomain: 'cluster.local' } as const;
    const remedies = async (healthCheck: HealthCheck) => explain(await runToFailure(healthCheck), 'en').remedies.join('\n');
    expect(await remedies({ ...routed, vxlanPort: 8472 })).toMatch(/UDP 8472.*NSX.*network\.plugin\.port.*vmxnet3.*host-gw/s);
    expect(await remedies(routed)).not.toContain('VXLAN');
    // the pods have not even started
    log = '';
    expect(await remedies({ ...routed, vxlanPort: 8472 })).not.toContain('VXLAN');
  });

  test('still reports the original failure if the diagnostic commands fail too', async () => {
    host.node.run = () => ({ status: 1, errors: 'refused' });
    expect(await runToFailure({ name: 'nodes-ready', nodes: hosts('m1') })).toMatchObject({
      code: 'proof.failed',
      params: { amiss: ['api-silent: '] },
    });
  });
});
