import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { DrillSetup } from '../../../../shared/operations/drill/setup.ts';
import type { FaultResult } from '../../../../shared/operations/run/fault-result.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import type { startMonitor } from '../../cluster/availability/monitor.ts';
import { MemoryNode } from '../../resources/memory-node.fixture.ts';
import { reconciling } from '../../resources/reconciling.fixture.ts';
import { Drill } from './drill.ts';

/** Time passes only while the drill waits, and each probe is sent every 50 ms of it. */
const world = vi.hoisted(() => ({ send: (): void => undefined, answers: (): boolean => true }));

vi.mock('node:timers/promises', () => ({
  setTimeout: (ms: number) => {
    for (let passed = 0; passed < ms; passed += 50) {
      vi.setSystemTime(Date.now() + 50);
      world.send();
    }
    return Promise.resolve();
  },
}));
vi.mock(import('../../cluster/availability/monitor.ts'), () => ({
  adminCredentials: () => Promise.resolve(undefined),
  startMonitor: (...[{ probes }, , , observe]: Parameters<typeof startMonitor>) => {
    world.send = () => probes.forEach(({ id }) => observe?.(id, { sent: Date.now(), done: Date.now(), isOk: world.answers() }));
    return { stepStarts: () => undefined, results: () => [], stop: () => undefined };
  },
}));
beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'] }));
afterEach(() => void vi.useRealTimers());

const host = (name: string) => ({ name, hostname: name, nodeAddress: '10.0.0.9', master: name.startsWith('m') });
const setup: DrillSetup = {
  ...{ budget: { apiSeconds: 10, workloadSeconds: 5 }, seconds: 15, nodes: ['m1', 'm2', 'm3'].map(host), senders: ['m1'] },
  ...{ endpoint: { address: '10.0.0.5', port: 6443 }, isBalanced: true, vip: '10.0.0.5', endpointHosts: ['d1', 'd2'].map(host) },
  etcd: { pki: { ca: 'ca', certificate: 'crt', key: 'key' }, isStacked: false },
  ...{ sshPorts: [22], podSubnet: '10.244.0.0/16', namespace: 'drill', probes: [] },
};
const healthCheck = { kind: 'proof', proof: { name: 'dns-settled' }, timeoutSeconds: 1 } as const;

const successor: (msSinceFault: number) => string[] = () => ['d1'];

/** Keepalived is frozen on d2, which has the VIP. */
function drilled({ outageMs = 1000, healsAfterMs = 15_000, holders = successor, isLostOnce = false } = {}) {
  const happened: string[] = [];
  const results: FaultResult[] = [];
  let injectedAt = Infinity;
  let losses = Number(isLostOnce);
  const since = () => Date.now() - injectedAt;
  world.answers = () => since() < 0 || since() >= outageMs;
  const nodeOf = (name: string) => {
    const node = new MemoryNode();
    node.run = ([program, ...args]) => {
      if (program === 'ip')
        return { status: 0, output: (since() < 0 ? ['d2'] : holders(since())).includes(name) ? ' 10.0.0.5/24' : '' };
      if (program === 'test' && losses-- > 0)
        throw new ProblemError(problem('ssh.connection-lost', { address: name, reason: 'closed' }));
      if (program === 'test') return { status: since() < healsAfterMs ? 0 : 1, output: '' };
      if (args.join().includes('kill -STOP 4711')) {
        happened.push(`frozen on ${name}`);
        injectedAt = Date.now();
      }
      return { status: 0, output: '4711\n' };
    };
    return [name, node] as const;
  };
  const drill = new Drill(setup, new Map(['m1', 'd1', 'd2'].map(nodeOf)));
  const inject = () =>
    drill.inject(
      { kind: 'fault', fault: 'keepalived', hosts: ['d1', 'd2'], healthChecks: [healthCheck] },
      {
        ...reconciling().context,
        node: nodeOf('m1')[1],
        prove: () => Promise.resolve(void happened.push('healthy')),
        emit: (event) => {
          if (event.type === 'fault-measured') results.push(event.result);
        },
      },
    );
  const verdict = () => drill.verdict({ outcome: 'success', problems: [], skipped: [], steps: new Map(), notStarted: [] });
  return { inject, verdict, happened, results };
}
const refusedWith = (code: string) => ({ problems: [{ code }] });

test("a fault hits the VIP's holder between two health checks, and a short outage passes", async () => {
  const { inject, verdict, happened, results } = drilled();
  await inject();
  expect(happened).toEqual(['healthy', 'frozen on d2', 'healthy']);
  expect(results).toMatchObject([{ host: 'd2', holders: ['d1'] }]);
  expect(results[0]?.probes.map(({ failed }) => failed)).toEqual([19, 19, 19, 19]);
  expect(verdict().outcome).toBe('success');
});

test('an outage over its budget lets the drill go on, and fails it in the end', async () => {
  const { inject, verdict } = drilled({ outageMs: 12_000 });
  await inject();
  expect(verdict()).toMatchObject({ outcome: 'failed', ...refusedWith('drill.over-budget') });
});

test('two holders of the VIP stop it, and what was measured is kept', async () => {
  const { inject, results } = drilled({ holders: () => ['d1', 'd2'] });
  await expect(inject()).rejects.toMatchObject(refusedWith('drill.split-brain'));
  expect(results).toHaveLength(1);
});

test('a VIP that is seen while it moves is no split brain', async () => {
  const { inject, results } = drilled({ holders: (ms) => (ms < 12_500 ? ['d1', 'd2'] : ['d1']) });
  await inject();
  expect(results).toMatchObject([{ holders: ['d1'] }]);
});

test('a fault that does not heal stops it', async () => {
  await expect(drilled({ healsAfterMs: Infinity }).inject()).rejects.toMatchObject(refusedWith('drill.fault-active'));
});

test('a step that is repeated after a lost connection injects nothing again', async () => {
  const { inject, happened, results } = drilled({ isLostOnce: true });
  await expect(inject()).rejects.toMatchObject(refusedWith('ssh.connection-lost'));
  await inject();
  expect(happened).toEqual(['healthy', 'frozen on d2', 'healthy']);
  expect(results).toHaveLength(1);
});

test('nothing is injected while a probe fails anyway', async () => {
  const { inject, happened } = drilled();
  world.answers = () => false;
  await expect(inject()).rejects.toThrow('drill.probe-failed');
  expect(happened).toEqual(['healthy']);
});
