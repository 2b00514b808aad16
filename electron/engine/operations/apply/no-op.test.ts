import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { pipeScript } from '../../../../shared/health/new-pods/dry-run.ts';
import { barqueFiles } from '../../../../shared/model/layout.ts';
import { observeDeployedForPreflight } from '../../cluster/observe.ts';
import { queryClusterStatus } from '../../cluster/status.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { toBatches } from '../../node/batch.ts';
import type { Node } from '../../node/node.ts';
import type { NodeRequest } from '../../node/request.ts';
import { type OperateOptions, type Practice, startPractice } from '../../simulator/practice.fixture.ts';
import { readLastCheck } from '../../workspace/last-check.ts';
import { prepareRequest } from '../preparers.ts';

let practice: Practice;
beforeAll(async () => {
  practice = await startPractice(3, 1, 1000, 'memory');
  await practice.deploy();
}, 60_000);
afterAll(() => practice.close());

/** Records the round trips to the hosts of a fleet. */
class Traffic {
  readonly #trips: { readonly host: string; readonly requests: readonly NodeRequest<unknown>[] }[] = [];

  record(fleet: Fleet): Fleet {
    const recording = (node: Node): Node => ({
      ...node,
      request: (requests, signal) => {
        if (requests.length > 0) this.#trips.push({ host: node.host, requests });
        return node.request(requests, signal);
      },
    });
    return { ...fleet, nodes: new Map([...fleet.nodes].map(([name, node]) => [name, recording(node)])) };
  }

  #count(verb: string, matches: (args: readonly string[]) => boolean): number {
    return this.#trips.flatMap(({ requests }) => requests).filter((one) => one.verb === verb && matches(one.args)).length;
  }

  /** Each health check lists the system workloads once. */
  get healthChecks(): number {
    return this.#count('run', (args) =>
      args.includes('pods,deployments,daemonsets,services,leases,nodes,apiservices,persistentvolumes'),
    );
  }

  sentTo(name: string) {
    const trips = this.#trips.filter(({ host }) => host === name).map(({ requests }) => requests);
    return { requests: trips.flat().length, batches: trips.flatMap(toBatches).length };
  }

  get vipProbes(): number {
    return this.#count('facts', (args) => args.includes('10.90.0.10'));
  }

  get totals() {
    const starts = (name: string) =>
      this.#count('run', ([, program = '', ...args]) =>
        (args[1] === pipeScript ? (args[3] ?? '') : program).endsWith(`/${name}`),
      );
    const tripsTo = (name: string) => this.#trips.filter(({ host }) => host === name).length;
    return {
      firstMasterTrips: tripsTo('master-1'),
      workerTrips: tripsTo('worker-1'),
      kubectl: starts('kubectl'),
      etcdctl: starts('etcdctl'),
    };
  }
}

async function apply(options: OperateOptions = {}): Promise<Traffic> {
  const traffic = new Traffic();
  const prepare: OperateOptions['prepare'] = (request, context, signal) =>
    prepareRequest(request, { ...context, connect: async (spec) => traffic.record(await context.connect(spec)) }, signal);
  const end = await practice.operate(
    { operation: 'deploy', bundle: practice.hosts.bundle, accepted: [] },
    { ...options, prepare },
  );
  expect(end).toMatchObject({ outcome: 'success' });
  return traffic;
}

it('a status needs three round trips to a simulated worker, which has no paths to try', async () => {
  const [traffic, fleet] = [new Traffic(), await practice.connect()];
  onTestFinished(fleet.close);
  const status = await queryClusterStatus(practice.workspace, practice.spec, traffic.record(fleet), new AbortController().signal);
  expect(status.health?.verdict).toBe('healthy');
  // the last trip to the first master asks for the applications
  expect(traffic.totals).toEqual({ firstMasterTrips: 4, workerTrips: 3, kubectl: 11, etcdctl: 6 });
  // each costs a host one or two processes, and a batch three more
  expect([traffic.sentTo('master-2'), traffic.sentTo('worker-1')]).toEqual([
    { requests: 35, batches: 8 },
    { requests: 22, batches: 4 },
  ]);
});

it('a no-op apply checks health once, and saves the result as current', async () => {
  const traffic = await apply();
  expect([traffic.healthChecks, traffic.vipProbes]).toEqual([1, 0]);
  expect(traffic.totals).toEqual({ firstMasterTrips: 15, workerTrips: 5, kubectl: 14, etcdctl: 7 });
  expect(await readLastCheck(practice.workspace)).toMatchObject({ verdict: 'healthy', isBeforeRun: false });
});

it('an apply that recreates a host’s missing baseline file checks health again', async () => {
  await practice.run('worker-1', 'rm', barqueFiles.baseline);
  expect((await apply()).healthChecks).toBe(2);
  expect((await apply()).healthChecks).toBe(1);
});

it('an apply that repeats the pod network test checks health again', async () => {
  await practice.run('master-1', 'rm', `${barqueFiles.state}/proven`);
  expect((await apply()).healthChecks).toBe(2);
});

it('an apply checks health again if the first result is older than 30 s', async () => {
  const now = Date.now.bind(Date);
  onTestFinished(() => void vi.restoreAllMocks());
  const onPlanned = () => void vi.spyOn(Date, 'now').mockImplementation(() => now() + 31_000);
  expect((await apply({ onPlanned })).healthChecks).toBe(2);
});

it('preflight probes the VIP of a deployed cluster if no node holds it', async () => {
  const [traffic, fleet] = [new Traffic(), await practice.connect()];
  onTestFinished(fleet.close);
  const nodes = new Map([...fleet.nodes].filter(([name]) => name === 'worker-1'));
  await observeDeployedForPreflight(practice.spec, traffic.record({ ...fleet, nodes }), new AbortController().signal);
  expect(traffic.vipProbes).toBe(1);
});
