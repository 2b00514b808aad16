import assert from 'node:assert/strict';
import { describeExit } from '../barque.ts';
import { expectSuccess } from '../deploy.ts';
import type { Topology } from '../etcd.ts';
import type { Spec } from '../operator.ts';
import { startRenewal } from '../renew.ts';
import { until } from '../until.ts';
import { bundleWithAnotherEtcd } from './another-etcd.ts';
import { expireCertificates } from './expire.ts';
import type { ClusterInUse } from './cluster-in-use.ts';
import { waitForNodesReady, emptyDisk, repairApiServers, renameHost, restartAll, breakApiServers } from './damage.ts';

/** Either refused before anything was changed on any host (exit code 2), or successful without a change. */
export type Expectation = 'refused' | 'no-change';

/** A change of the spec or the bundle of an existing cluster, or damage to its hosts, followed by an apply. */
export interface Case {
  readonly changed: string;
  /** The same for both topologies, or separate for external etcd (a service) and stacked etcd (a static pod). */
  readonly expect: Expectation | Readonly<Record<'own' | 'stacked', Expectation>>;
  readonly spec?: (spec: Spec) => Spec;
  /** Returns the path of the bundle. */
  readonly bundle?: (on: ClusterInUse) => Promise<string>;
  readonly damage?: (on: ClusterInUse) => Promise<void>;
  /** Repairs the damage, also if the case failed. */
  readonly repair?: (on: ClusterInUse) => Promise<void>;
  /** The master that is permanently damaged, so that this case comes last. Its etcd is not checked. */
  readonly lostMaster?: string;
  /** The processes that the kubelet may restart meanwhile because of the damage. */
  readonly restarted?: readonly string[];
  /** A pattern that one of the refusal's remedies must match. */
  readonly remedyPattern?: RegExp;
  /** What must work after the refusal. */
  readonly then?: (on: ClusterInUse) => Promise<void>;
}

export const expectedOutcome = ({ expect }: Case, etcd: Topology): Expectation =>
  typeof expect === 'string' ? expect : expect[etcd === 'stacked' ? 'stacked' : 'own'];

type NodeEntry = Spec['nodes'][number];
const changeNodes = (change: (all: readonly NodeEntry[]) => NodeEntry[]) => (spec: Spec) => ({
  ...spec,
  nodes: change(spec.nodes),
});
const changeNode = (name: string, change: Partial<NodeEntry>) =>
  changeNodes((all) => all.map((one) => (one.name === name ? { ...one, ...change } : one)));
const isMaster = (one: NodeEntry) => one.roles.includes('master');

const renamedAndRestored = (node: string): Pick<Case, 'damage' | 'repair'> => ({
  damage: renameHost(node, `${node}-renamed`),
  repair: renameHost(node, node),
});

/** Runs a command that would clean a host which the changed spec lists under a wrong name. */
const assertOtherNodeRefused =
  (...command: string[]) =>
  async ({ cluster: { operator } }: ClusterInUse): Promise<void> => {
    const ended = await operator.operate([...command, '-f', operator.specFile]).ended;
    assert.equal(ended.status, 2, describeExit(ended));
    assert.deepEqual([...new Set(ended.problems.map(({ code }) => code))], ['cluster.other-node']);
  };

/** An API server whose etcd client certificate has expired fails /livez, so the kubelet eventually restarts it. */
const lockedOut = ['kube-apiserver'];

/** The least harmful first. After a case with permanent damage a new cluster is created. */
export const cases: readonly Case[] = [
  { changed: 'nothing', expect: 'no-change' },
  {
    changed: 'rows of masters in another order',
    expect: 'no-change',
    spec: changeNodes((all) => [
      ...all.filter(isMaster).slice(1),
      ...all.filter(isMaster).slice(0, 1),
      ...all.filter((one) => !isMaster(one)),
    ]),
  },
  { changed: 'all rows reversed', expect: 'no-change', spec: changeNodes((all) => [...all].reverse()) },
  {
    changed: 'merge.kubeadm.cluster.dns',
    expect: 'refused',
    spec: (spec) => ({
      ...spec,
      merge: { ...spec.merge, kubeadm: { ...spec.merge?.kubeadm, cluster: { dns: { disabled: true } } } },
    }),
  },
  { changed: 'a worker’s row removed', expect: 'refused', spec: changeNodes((all) => all.filter(({ name }) => name !== 'w1')) },
  { changed: 'a master’s row removed', expect: 'refused', spec: changeNodes((all) => all.filter(({ name }) => name !== 'm3')) },
  { changed: 'hostname of a worker’s row', expect: 'refused', spec: changeNode('w1', { hostname: 'w1-renamed' }) },
  { changed: 'hostname of a master’s row', expect: 'refused', spec: changeNode('m2', { hostname: 'm2-renamed' }) },
  {
    changed: 'name of a worker’s row',
    expect: 'refused',
    spec: changeNode('w1', { name: 'w9' }),
    then: assertOtherNodeRefused('reset', '--node', 'w9'),
  },
  {
    changed: 'names of two masters’ rows swapped',
    expect: 'refused',
    spec: changeNodes((all) => all.map((one) => ({ ...one, name: { m2: 'm3', m3: 'm2' }[one.name] ?? one.name }))),
    then: assertOtherNodeRefused('node', 'remove', 'm3'),
  },
  { changed: 'a worker’s host renamed', expect: 'refused', ...renamedAndRestored('w1') },
  { changed: 'a master’s host renamed', expect: 'refused', ...renamedAndRestored('m2') },
  {
    changed: 'a bundle with another etcd',
    // the program on the masters reports its version; an image with the same name does not, and is not pulled again
    expect: { own: 'refused', stacked: 'no-change' },
    bundle: ({ stage, cluster }) => bundleWithAnotherEtcd(stage, cluster.operator.bundle),
  },
  { changed: 'storage.etcd', expect: 'refused', spec: (spec) => ({ ...spec, storage: { etcd: '/data/etcd' } }) },
  { changed: 'storage.root', expect: 'refused', spec: (spec) => ({ ...spec, storage: { root: '/data/barque' } }) },
  {
    changed: 'all API servers down for two minutes',
    expect: 'refused',
    damage: breakApiServers,
    repair: repairApiServers,
  },
  {
    changed: 'all certificates expired',
    expect: 'refused',
    restarted: lockedOut,
    damage: ({ stage, masters, cluster }) => expireCertificates(stage.lab, masters, cluster.operator.workspace),
    remedyPattern: /certs renew/,
    then: async (inUse) => {
      await expectSuccess(startRenewal(inUse.stage, inUse.cluster).ended);
      await waitForNodesReady(inUse);
    },
  },
  {
    changed: 'all certificates expired, the kubelets’ too, and then the machines restarted',
    expect: 'refused',
    restarted: lockedOut,
    damage: ({ stage, masters, cluster }) =>
      expireCertificates(
        stage.lab,
        masters,
        cluster.operator.workspace,
        cluster.nodes.map(({ name }) => name),
      ),
    remedyPattern: /certs renew/,
    then: async (inUse) => {
      await restartAll(inUse);
      const secondApply = await inUse.cluster.operator.run('apply');
      assert.deepEqual([...new Set(secondApply.problems.map(({ code }) => code))], ['cluster.locked-out']);
      await expectSuccess(startRenewal(inUse.stage, inUse.cluster).ended);
      await waitForNodesReady(inUse);
    },
  },
  {
    changed: 'the first master’s disk emptied',
    expect: 'refused',
    damage: emptyDisk('m1'),
    lostMaster: 'm1',
    then: async ({ stage, writer }) => {
      const from = writer.writes.length;
      const hasNewWrite = () => Promise.resolve(writer.writes.slice(from).some(({ ok }) => ok) || undefined);
      await until('a write after the refusal', 30, hasNewWrite, stage.signal);
    },
  },
];
