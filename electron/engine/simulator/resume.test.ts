import { afterEach, describe, expect, it } from 'vitest';
import { waitForCommand } from '../node/command-verbs.ts';
import { openNode } from '../node/node.ts';
import { isHealthy } from '../../../shared/cluster/status.ts';
import { queryClusterStatus } from '../cluster/status.ts';
import { type Practice, startPractice } from './practice.fixture.ts';

const { signal } = new AbortController();
let practice: Practice;
afterEach(() => practice.close());

describe('simulated hosts that were saved to disk', () => {
  it('have the same cluster, keys and ports after a restart', async () => {
    practice = await startPractice(3, 1);
    expect((await practice.deploy()).result.outcome).toBe('success');
    const before = practice.hosts.all;
    practice.hosts.injectFault('worker-1', 'clock-skewed');
    await practice.restart();
    expect(practice.hosts.all).toEqual(before);
    expect(practice.hosts.faults()).toEqual([{ host: 'worker-1', fault: 'clock-skewed' }]);
    practice.hosts.clearFault('worker-1', 'clock-skewed');
    const again = await practice.deploy();
    expect([again.result.outcome, again.changes]).toEqual(['success', 0]);
  });

  it('resume a run after Barque exited while kubeadm was running', async () => {
    practice = await startPractice(3, 1, 20);
    const abort = new AbortController();
    const kubeadm = async () => {
      const node = openNode(practice.hosts.transport('master-3'));
      const [state] = await node.request([waitForCommand('kubeadm', 0, 0)], signal);
      node.close();
      return state;
    };
    const hasStarted = async () => {
      const state = await kubeadm();
      return 'output' in state && state.output.includes('Creating static Pod manifest');
    };
    const started = expect.poll(hasStarted, { interval: 20, timeout: 30_000 }).toBe(true);
    const cancelled = await practice.deploy({
      signal: abort.signal,
      observer: (event) => {
        if (event.type === 'step-started' && event.step === 'join/master-3') void started.then(() => abort.abort());
      },
    });
    expect(cancelled.result.outcome).toBe('cancelled');
    await practice.restart();
    expect(await kubeadm()).toMatchObject({ state: 'lost' });
    const lines: string[] = [];
    const resumed = await practice.deploy({
      observer: (event) => {
        if (event.type === 'step-output') lines.push(event.line);
      },
    });
    expect(resumed.result).toMatchObject({ outcome: 'success', problems: [] });
    expect(lines.join('\n')).toContain('kube-apiserver.yaml already exists');
  });
});

describe('a simulated cluster', () => {
  it('resumes a cancelled run whose commands have finished in the meantime', async () => {
    practice = await startPractice(3, 1);
    for (const step of ['images/master-2', 'init/master-1', 'join/worker-1']) {
      const abort = new AbortController();
      const { result } = await practice.deploy({
        signal: abort.signal,
        observer: (event) => {
          if (event.type === 'step-started' && event.step === step) abort.abort();
        },
      });
      expect(result.outcome).toBe('cancelled');
    }
    expect((await practice.deploy()).result.outcome).toBe('success');
  });

  it('can add a worker, and reports its state', async () => {
    practice = await startPractice(3, 2);
    const [, , , , last] = practice.spec.nodes;
    const smaller = { ...practice.spec, nodes: practice.spec.nodes.filter((node) => node !== last) };
    expect((await practice.deploy({ spec: smaller })).result.outcome).toBe('success');
    expect((await practice.deploy()).result.outcome).toBe('success');
    const fleet = await practice.connect();
    const status = await queryClusterStatus(practice.workspace, practice.spec, fleet, signal);
    await fleet.close();
    expect(status.state).toEqual({ kind: 'running' });
    expect(status.nodes).toHaveLength(5);
    expect(isHealthy(status)).toBe(true);
  });
});
