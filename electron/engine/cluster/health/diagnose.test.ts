import { beforeEach, describe, expect, test } from 'vitest';
import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { explain, type Problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { reconciling, type Reconciling } from '../../resources/reconciling.fixture.ts';
import { runHealthCheck } from './health-check.ts';

let host: Reconciling;
beforeEach(() => {
  host = reconciling();
});

const hosts = (...names: readonly string[]) => names.map((name) => ({ name, hostname: name }));

/** The problem of a test that has no time to wait. */
const failureOf = (healthCheck: HealthCheck): Promise<Problem> =>
  runHealthCheck({ kind: 'proof', proof: healthCheck, timeoutSeconds: 0 }, host.context, new Map([['w1', host.node]])).then(
    () => Promise.reject(new Error('it held')),
    (error: unknown) => {
      if (error instanceof ProblemError) return error.problems[0];
      throw error;
    },
  );

describe('a test that fails explains why', () => {
  test('for a node: its own conditions, and known causes in the log of its kubelet', async () => {
    host.node.run = ([program, ...args]) => {
      const asked = args.join(' ');
      if (program === 'journalctl') return { status: 0, output: 'noise\nrunning with swap on is not supported\n' };
      if (asked.includes('.reason')) return { status: 0, output: 'm1: KubeletReady: fine\nw1: NodeStatusUnknown: silent\n' };
      return { status: 0, output: 'm1 True\nw1 Unknown\n' };
    };
    const { code, evidence } = await failureOf({ name: 'nodes-ready', nodes: hosts('m1', 'w1') });
    expect(code).toBe('proof.failed');
    expect(evidence).toEqual(['running with swap on is not supported', 'w1: NodeStatusUnknown: silent']);
  });

  test('for a pod: the output of its containers, what it waits for, and the warnings of the cluster', async () => {
    host.node.run = (argv) => {
      const asked = argv.join(' ');
      if (asked.includes(' logs pod/dns-1 ')) return { status: 0, output: asked.includes('--previous') ? 'loop detected\n' : '' };
      if (asked.includes(' events ')) return { status: 0, output: 'dns-1: BackOff: Back-off\nother: x\n' };
      if (asked.includes('.waiting.')) return { status: 0, output: 'dns-1:  CrashLoopBackOff back-off 5m0s\nproxy-1: \n' };
      return { status: 0, output: 'dns-1 Running False m1\nproxy-1 Running True m1\n' };
    };
    const { evidence } = await failureOf({ name: 'system-pods-ready', namespaces: ['kube-system'] });
    expect(evidence).toEqual(['loop detected', 'dns-1:  CrashLoopBackOff back-off 5m0s', 'dns-1: BackOff: Back-off']);
  });

  test('but not by events from before a pod was scheduled and started', async () => {
    const events = [
      'dns-1: FailedScheduling: 0/1 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/not-ready: }.',
      'dns-1: FailedCreatePodSandBox: open /run/flannel/subnet.env: no such file or directory',
      'dns-1: Unhealthy: Readiness probe failed: HTTP probe failed with statuscode: 503',
    ];
    let state = 'dns-1:   ';
    host.node.run = (argv) => {
      const asked = argv.join(' ');
      if (asked.includes(' logs ')) return { status: 0 };
      if (asked.includes(' events ')) return { status: 0, output: events.join('\n') };
      return { status: 0, output: asked.includes('.waiting.') ? state : 'dns-1 Running False m1\n' };
    };
    const healthCheck = { name: 'system-pods-ready', namespaces: ['kube-system'] } as const;
    expect((await failureOf(healthCheck)).evidence).toEqual([events[2]]);
    state = 'dns-1:  ContainerCreating';
    expect((await failureOf(healthCheck)).evidence).toEqual([state, events[1], events[2]]);
  });

  test('but not by what stopped a kubelet that has started since', async () => {
    host.node.run = ([program, ...args]) => {
      if (program === 'journalctl') return { status: 0, output: 'running with swap on is not supported\n] "Started kubelet"\n' };
      return { status: 0, output: args.join().includes('.reason') ? 'w1: KubeletNotReady: no network\n' : 'w1 False\n' };
    };
    expect((await failureOf({ name: 'nodes-ready', nodes: hosts('w1') })).evidence).toEqual(['w1: KubeletNotReady: no network']);
  });

  test('for pods that do not reach each other by VXLAN: the usual reasons, and the ways out', async () => {
    let log = '[pod/proof-1/proof] failed: 10.244.1.2\n';
    host.node.run = (argv) => ({ status: 0, output: argv.includes('logs') ? log : 'proof-1 Running False m1\n' });
    const routed = { name: 'pod-network', nodes: ['m1', 'w1'], image: 'busybox', dnsDomain: 'cluster.local' } as const;
    const remedies = async (healthCheck: HealthCheck) => explain(await failureOf(healthCheck), 'en').remedies.join('\n');
    expect(await remedies({ ...routed, vxlanPort: 8472 })).toMatch(/UDP 8472.*NSX.*network\.plugin\.port.*vmxnet3.*host-gw/s);
    expect(await remedies(routed)).not.toContain('VXLAN');
    // the pods have not even started
    log = '';
    expect(await remedies({ ...routed, vxlanPort: 8472 })).not.toContain('VXLAN');
  });

  test('and still fails with its own problem if nobody answers', async () => {
    host.node.run = () => ({ status: 1, errors: 'refused' });
    expect(await failureOf({ name: 'nodes-ready', nodes: hosts('m1') })).toMatchObject({
      code: 'proof.failed',
      params: { amiss: ['api-silent: '] },
    });
  });
});
