import { problem } from '../problems/problem.ts';
import type { RunEvent } from '../operations/run/event.ts';
import { reduce } from '../operations/run/reduce.ts';
import { initialRunState } from '../operations/run/state.ts';
import type { Report } from './report.ts';

const run = '20260102-080000-000-9f86d081';
const tooFewCpus = problem('check.cpus', { found: 1, expected: 2 }, { host: 'm1' });

export const events: RunEvent[] = [
  {
    at: 1_767_340_800_000,
    type: 'run-started',
    run,
    cluster: 'demo',
    steps: [
      { id: 'prepare/m1', phase: 'prepare', title: 'prepare', host: 'm1' },
      { id: 'init/m1', phase: 'control-plane', title: 'init', host: 'm1' },
    ],
  },
  { at: 1_767_340_801_000, type: 'step-started', step: 'prepare/m1' },
  { at: 1_767_340_801_200, type: 'step-finished', step: 'prepare/m1', outcome: 'satisfied', problems: [] },
  { at: 1_767_340_801_200, type: 'step-started', step: 'init/m1' },
  { at: 1_767_340_821_500, type: 'step-finished', step: 'init/m1', outcome: 'changed', problems: [] },
  { at: 1_767_340_822_000, type: 'run-finished', outcome: 'success', problems: [] },
];
const deployment = events.reduce(reduce, initialRunState);
export const healthy = {
  at: Date.parse('2026-01-03T20:00:00Z'),
  nodes: { ready: 1, all: 1 },
  report: {
    verdict: 'healthy',
    works: 'yes',
    availability: { state: 'working', without: [] },
    masters: [{ host: 'm1', survives: 'no', lacks: ['quorum'] }],
    tolerates: 0,
    reboots: [{ host: 'm1', comesBack: 'yes' }],
    findings: [{ question: 'redundancy', severity: 'advice', problem: problem('health.few-masters', { masters: 1 }) }],
  },
} satisfies Report['health'];
export const report: Report = {
  generatedAt: { at: Date.parse('2026-01-03T20:00:00Z'), offset: 480 },
  health: healthy,
  owner: 'Wang Fang',
  cluster: { name: 'demo', kubernetes: '1.34.4', etcd: 'external', endpoint: 'https://10.0.0.5:6443' },
  networks: {
    pods: '10.244.0.0/16',
    services: '10.96.0.0/12',
    dnsDomain: 'cluster.local',
    plugin: { en: 'Flannel', zh: 'Flannel' },
  },
  project: { customer: 'Example Power', project: 'Billing' },
  operations: new Map([[run, { operation: 'deploy' }]]),
  nodes: [
    {
      name: 'm1',
      address: '10.0.0.11',
      roles: ['master', 'worker'],
      hardware: { os: { id: 'debian', version: '12', name: 'Debian 12' }, cpus: 1, memoryBytes: 8e9 },
    },
  ],
  versions: [{ name: 'etcd', version: '3.6.5' }],
  certificates: [
    {
      name: 'pki.kubernetes-ca.crt',
      subject: 'CN=kubernetes',
      issuer: 'CN=kubernetes',
      notBefore: '2026-01-01T08:00:00.000Z',
      notAfter: '2035-12-31T08:00:00.000Z',
      authority: true,
      names: [],
    },
    {
      name: 'pki.etcd.m1.server.crt',
      host: 'm1',
      subject: 'CN=m1',
      issuer: 'CN=etcd-ca',
      notBefore: '2026-01-01T08:00:00.000Z',
      notAfter: '2027-01-02T08:00:00.000Z',
      authority: false,
      names: ['DNS:m1'],
    },
  ],
  history: [deployment],
  runs: [deployment],
  accepted: [
    {
      check: 'system',
      code: tooFewCpus.code,
      problem: tooFewCpus,
      customer: 'Li Lei',
      ticket: 'CHG-17',
      deadline: '2026-02-01',
      host: 'm1',
      by: 'ops',
      reason: 'opened by hand | see <ticket> 17\n',
    },
  ],
  preflight: {
    run,
    checks: ['clock', 'system'],
    findings: [{ check: 'system', severity: 'blocker', acceptable: true, problem: tooFewCpus }],
    digest: 'c'.repeat(64),
  },
  testRecords: [
    {
      run,
      digest: 'd'.repeat(64),
      step: {
        id: 'nodes-ready/m1',
        title: 'nodes-ready',
        phase: 'verify',
        host: 'm1',
        status: 'satisfied',
        finishedAt: 1_767_340_822_000,
        lastOutput: '1/1 Ready',
        changed: 0,
        problems: [],
      },
    },
  ],
  erasure: { at: '2026-01-03T09:30:00Z', by: 'ops@bastion', erased: ['pki.etcd-ca.key'] },
};
