import { afterEach, describe, expect, it } from 'vitest';
import { isAllowedInState } from '../../../shared/operations/requests.ts';
import type { StateKind } from '../../../shared/cluster/state.ts';
import { layout } from '../../../shared/model/layout.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import { readClusterView } from './cluster-view.fixture.ts';
import { type Practice, startPractice } from './practice.fixture.ts';
import { savedCluster } from './saved-cluster.fixture.ts';

const masters = ['master-1', 'master-2', 'master-3'];

let practice: Practice;
let spec: ClusterSpec;
afterEach(() => practice.close());

const onHost = (host: string) => practice.onHost(host);
const startHosts = async () => {
  practice = await startPractice(3, 3, 1000, 'memory');
  spec = { ...practice.spec, nodes: practice.spec.nodes.slice(0, 4) };
};
const deployCluster = async () => {
  ({ practice, spec } = await savedCluster(3, 3, { spare: ['worker-2', 'worker-3'] }));
};

/** How to bring a practice cluster into each state. */
const setups: Readonly<Record<StateKind, () => Promise<void>>> = {
  absent: startHosts,
  'partly-deployed': async () => {
    await startHosts();
    const abort = new AbortController();
    await practice.deploy({
      spec,
      signal: abort.signal,
      observer: (event) => {
        if (event.type === 'step-finished' && event.step === 'init/master-1') abort.abort();
      },
    });
  },
  running: deployCluster,
  degraded: async () => {
    await deployCluster();
    onHost('worker-1').cutPower();
  },
  'locked-out': async () => {
    await deployCluster();
    for (const host of [...masters, 'worker-1']) onHost(host).expireCertificates();
  },
  unresponsive: async () => {
    await deployCluster();
    // an apply would bring back what was only deleted or stopped
    for (const host of masters.slice(1)) onHost(host).cutPower();
  },
  split: async () => {
    await deployCluster();
    onHost('master-3').replaceEtcd();
  },
  foreign: async () => {
    await deployCluster();
    for (const host of masters) onHost(host).writeFile(`${layout.state}/cluster`, 'ffffffff-0000-4000-8000-000000000000\n');
  },
};

type Attempt = 'leave' | 'renew' | 'create' | 'add-worker' | 'add-master' | 'reconfigure';
type Permission = 'yes' | 'nothing' | 'no';

/** What an apply may change in each state. All else it must refuse. */
const applies: Partial<Record<StateKind, Partial<Record<Attempt, Permission>>>> = {
  absent: { create: 'yes' },
  'partly-deployed': { create: 'yes', 'add-worker': 'yes', reconfigure: 'yes' },
  running: { create: 'nothing', 'add-worker': 'yes', 'add-master': 'yes', reconfigure: 'yes' },
  degraded: { create: 'nothing', 'add-worker': 'yes' },
};

function findPermission(state: StateKind, attempt: Attempt): Permission {
  if (attempt === 'leave' || attempt === 'renew') return isAllowedInState(state, attempt) ? 'yes' : 'no';
  return applies[state]?.[attempt] ?? 'no';
}

const apply = (wanted: ClusterSpec) => async () => (await practice.deploy({ spec: wanted })).result.problems;
const fifth = () => practice.spec.nodes.slice(4, 5);
/**
 * Each operation as a user would start it. Apply covers the whole spec, so additions to a cluster that does not exist yet are
 * part of creating it.
 */
const attempts: Partial<Readonly<Record<Attempt, () => Promise<readonly { readonly code: string }[]>>>> = {
  leave: () => apply({ ...spec, nodes: spec.nodes.filter(({ name }) => name !== 'master-3') })(),
  renew: async () => (await practice.renew({ spec })).problems,
  create: () => apply(spec)(),
  'add-worker': () => apply({ ...spec, nodes: [...spec.nodes, ...fifth()] })(),
  reconfigure: () => apply({ ...spec, nodes: [...spec.nodes, ...fifth()], mutualTrust: true })(),
  'add-master': () => {
    const sixth = practice.spec.nodes.slice(5).map((row) => ({ ...row, roles: ['master' as const] }));
    return apply({ ...spec, nodes: [...spec.nodes, ...fifth(), ...sixth], mutualTrust: true })();
  },
};
/** Operations that the state allows but that apply does not perform, with the problem that it reports. */
const refusedByApply: Partial<Readonly<Record<Attempt, string>>> = {
  leave: 'cluster.row-removed',
};

const collectCodes = async (attempt: () => Promise<readonly { readonly code: string }[]>): Promise<string[]> => {
  try {
    return (await attempt()).map(({ code }) => code);
  } catch (error) {
    if (error instanceof ProblemError) return error.problems.map(({ code }) => code);
    throw error;
  }
};

/** The operation was refused with some problem, or done. If there is nothing to do, an apply may also report an offline host. */
const expectedOutcome = (operation: Attempt, permission: Permission): unknown => {
  if (permission === 'nothing') return expect.anything();
  if (permission === 'no') return expect.arrayContaining([expect.any(String)]);
  const code = refusedByApply[operation];
  return code === undefined ? 'done' : expect.arrayContaining([code]);
};

describe.each(Object.entries(setups) as [StateKind, () => Promise<void>][])(
  'a simulated cluster in the state %s',
  (kind, setUp) => {
    it('is detected from its hosts, and allows only the operations permitted in that state', async () => {
      await setUp();
      if (kind !== 'absent') expect((await practice.readState(spec)).kind).toBe(kind);
      const actual: Record<string, unknown> = {};
      const expected: Record<string, unknown> = {};
      for (const [operation, attempt] of Object.entries(attempts) as [Attempt, () => Promise<readonly { code: string }[]>][]) {
        // what a spec adds to a missing cluster is part of its creation
        if (kind === 'absent' && operation !== 'create' && operation !== 'renew') continue;
        // after a success the state is different
        if (kind !== 'absent' && (await practice.readState(spec)).kind !== kind) break;
        const permission = findPermission(kind, operation);
        const before = await readClusterView(practice, 'master-1').catch(() => undefined);
        const codes = await collectCodes(attempt);
        actual[operation] = codes.length === 0 ? 'done' : codes;
        expected[operation] = expectedOutcome(operation, permission);
        if (codes.length > 0) expect((await readClusterView(practice, 'master-1').catch(() => undefined))?.uid).toBe(before?.uid);
      }
      expect(actual).toEqual(expected);
    });
  },
);
