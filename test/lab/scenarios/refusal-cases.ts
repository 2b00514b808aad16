import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseKnownHostLines, forgetHostKey, readKnownHostLines, openHostKeys } from '../../../electron/engine/ssh/host-keys.ts';
import { findHostEntries } from '../../../electron/engine/ssh/known-hosts.ts';
import type { ProblemCode } from '../../../shared/problems/problem.ts';
import { cut, inLab, labSpec, mend, networks, onNode, vipAddress } from '../lab.ts';
import { describeExit } from './barque.ts';
import { damagedCopy } from './changed-bundle.ts';
import type { Operator, Spec } from './operator.ts';
import type { Cluster } from './verify-cluster.ts';
import type { Stage } from './stage.ts';

/** An error that `apply` must refuse before it changes anything. */
export interface Refusal {
  readonly fault: string;
  readonly code: ProblemCode;
  /** The host in the problem; undefined for errors in the bundle, the spec or the operator's clock. */
  readonly host?: RegExp;
  /** Causes the error; returns the operator who then applies. */
  readonly arrange: (on: Target) => Promise<Operator>;
  /** Removes the error. */
  readonly revert?: (on: Target) => Promise<unknown>;
  /** A module that Node loads before barque. */
  readonly preload?: string;
}

/** Nodes without a cluster, and an operator without a workspace. */
export interface Target {
  readonly stage: Stage;
  readonly cluster: Cluster;
  readonly operator: Operator;
}

type Arrange = Refusal['arrange'];

const withSpec =
  (change: Partial<Spec>): Arrange =>
  async ({ cluster, operator }) => {
    await operator.writeSpec({ ...labSpec(cluster.nodes), ...change });
    return operator;
  };
const withSecrets =
  (change: Readonly<Record<string, string>>): Arrange =>
  async ({ stage, operator }) => {
    const secrets: unknown = JSON.parse(await readFile(operator.secrets, 'utf8'));
    const path = join(await stage.directory(), 'secrets.json');
    await writeFile(path, JSON.stringify(Object.assign({}, secrets, change)), { mode: 0o600 });
    return operator.with({ secrets: path });
  };
const onHost =
  (node: string, command: string): Arrange =>
  async ({ stage, operator }) => {
    await onNode(stage.lab, node, command);
    return operator;
  };

const vip = `${vipAddress(1)}/24`;

export const refusals: readonly Refusal[] = [
  { fault: 'a wrong password', code: 'ssh.login-refused', host: /^[mw]\d$/, arrange: withSecrets({ ssh: 'wrong' }) },
  { fault: 'a wrong sudo password', code: 'root.refused', host: /^[mw]\d$/, arrange: withSecrets({ sudo: 'wrong' }) },
  {
    fault: 'a host that cannot be reached',
    code: 'ssh.unreachable',
    host: /^w1$/,
    arrange: async ({ stage, operator }) => cut(stage.lab, 'w1').then(() => operator),
    revert: ({ stage }) => mend(stage.lab, 'w1'),
  },
  {
    fault: 'a changed host key',
    code: 'ssh.host-key-changed',
    host: /^m3$/,
    arrange: async ({ cluster, operator }) => {
      const planned = await operator.run('plan');
      assert.equal(planned.status, 0, describeExit(planned));
      await pinWrongHostKey(join(operator.workspace, 'known_hosts'), cluster);
      return operator;
    },
  },
  {
    fault: 'a duplicate host name',
    code: 'check.hostname-duplicate',
    host: /^m2$/,
    arrange: onHost('m2', 'hostname m1'),
    revert: ({ stage }) => onNode(stage.lab, 'm2', 'hostname m2'),
  },
  {
    fault: 'a VIP that another host has',
    code: 'check.vip-taken',
    host: /^[mw]\d$/,
    arrange: ({ stage, operator }) => inLab(stage.lab, ['ip', 'address', 'add', vip, 'dev', 'br0']).then(() => operator),
    revert: async (target) => {
      await inLab(target.stage.lab, ['ip', 'address', 'delete', vip, 'dev', 'br0']);
      await flushVipNeighbour(target);
    },
  },
  {
    fault: 'a VIP that a node has already',
    code: 'check.vip-on-node',
    host: /^w1$/,
    arrange: onHost('w1', `ip address add ${vip} dev eth0`),
    revert: async (target) => {
      await onNode(target.stage.lab, 'w1', `ip address delete ${vip} dev eth0`);
      await flushVipNeighbour(target);
    },
  },
  {
    fault: 'a podSubnet that overlaps a network of a node',
    code: 'check.network-overlap',
    host: /^m1$/,
    arrange: withSpec({ network: { podSubnet: `${networks[1]}.0/16` } }),
  },
  {
    fault: 'a podSubnet that holds the nodes themselves',
    code: 'spec.address-in-network',
    arrange: withSpec({ network: { podSubnet: `${networks[0]}.0/16` } }),
  },
  {
    fault: "the operator's clock an hour ahead",
    code: 'check.operator-clock',
    preload: join(import.meta.dirname, 'shift-clock.mjs'),
    arrange: ({ operator }) => Promise.resolve(operator),
  },
  {
    fault: 'a bundle with one flipped bit',
    code: 'bundle.blob-corrupt',
    arrange: async ({ stage, operator }) =>
      operator.with({ bundle: await damagedCopy(operator.bundle, await stage.directory()) }),
  },
  {
    fault: 'a version that the bundle does not hold',
    code: 'bundle.version-missing',
    arrange: withSpec({ kubernetes: { version: '1.35.4' } }),
  },
];

/** Flushes the VIP from the nodes' ARP caches, where it would stay for half a minute. */
async function flushVipNeighbour({ stage, cluster }: Target): Promise<void> {
  const flush = `ip neighbour flush to ${vipAddress(1)}`;
  await Promise.all(cluster.nodes.map((node) => onNode(stage.lab, node.name, flush)));
}

/** Stores m1's host key for m3. */
async function pinWrongHostKey(knownHosts: string, { nodes }: Cluster): Promise<void> {
  const entries = parseKnownHostLines(await readKnownHostLines(knownHosts));
  const hostId = (name: string) => `[${nodes.find((node) => node.name === name)?.addresses[0] ?? ''}]:22`;
  const [m1] = findHostEntries(entries, hostId('m1'));
  assert.ok(m1 && findHostEntries(entries, hostId('m3')).length > 0, 'not trusted on first connection');
  await forgetHostKey(knownHosts, hostId('m3'));
  await (await openHostKeys(knownHosts)).pin(hostId('m3'), m1.type, m1.key);
}
