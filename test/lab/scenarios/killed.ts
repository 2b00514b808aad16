import assert from 'node:assert/strict';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { onNode } from '../lab.ts';
import { type Barque, describeExit } from './barque.ts';
import { prepareLab, expectSuccess } from './deploy.ts';
import { etcdctl } from './etcd.ts';
import { findOverlappingRuns, watchKubeadm } from './kubeadm-watch.ts';
import { type Cluster, verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario, Stage } from './stage.ts';

/** A moment at which the program is killed. */
interface KillPoint {
  readonly when: string;
  readonly triggers: (event: RunEvent) => boolean;
  /** Whether the cluster is bootstrapped by then, and so may have data. */
  readonly isBootstrapped: boolean;
}

const isInStep = (title: string, event: RunEvent): boolean => 'step' in event && event.step.startsWith(`${title}/`);

export const killPoints: readonly KillPoint[] = [
  {
    when: 'while images are sent',
    isBootstrapped: false,
    triggers: (event) => event.type === 'step-progress' && isInStep('images', event),
  },
  {
    when: 'while a member of etcd is started',
    isBootstrapped: false,
    triggers: (event) => event.type === 'resource-changing' && isInStep('etcd', event) && event.what.startsWith('service '),
  },
  {
    when: 'while kubeadm init runs',
    isBootstrapped: true,
    triggers: (event) => event.type === 'step-output' && isInStep('init', event),
  },
  {
    when: 'while kubeadm join runs',
    isBootstrapped: true,
    triggers: (event) => event.type === 'step-output' && isInStep('join', event),
  },
];

/** One deployment that is killed four times and continued each time. */
export const killed: Scenario = {
  name: 'killed',
  shows:
    'apply and resume are killed during the image transfer, the start of etcd, kubeadm init and a join: the result is one cluster, with the same CA and uids',
  minutes: 30,
  run: async (stage) => {
    const { step, say, lab } = stage;
    const cluster = await prepareLab(stage, { bare: true });
    const watch = watchKubeadm(lab);
    const identities: Identity[] = [];
    try {
      // Their order depends on the machine: each time the next remaining one counts.
      for (let remaining = killPoints; remaining.length > 0;) {
        const command = remaining === killPoints ? 'apply' : 'resume';
        const triggered = await step(`${command} is killed`, () => runUntilKillPoint(cluster, command, remaining));
        remaining = remaining.filter((point) => point !== triggered);
        identities.push(await readIdentity(stage, cluster));
        say(`        ${triggered.when}; ${formatIdentity(identities.at(-1))}`);
      }
      await step('resume succeeds', () => expectSuccess(cluster.operator.startInWorkspace('resume').ended));
    } finally {
      await watch.stop();
    }
    const kubeadmRuns = watch.processes();
    say(
      `        kubeadm ran ${kubeadmRuns.map(({ node, verb, from, to }) => `${verb} on ${node} for ${((to - from) / 1000).toFixed(1)} s`).join(', ')}`,
    );
    await step('kubeadm ran on every node, and never two at once', async () => {
      assert.deepEqual([...new Set(kubeadmRuns.map(({ node }) => node))].sort(), cluster.nodes.map(({ name }) => name).sort());
      assert.deepEqual(findOverlappingRuns(kubeadmRuns), []);
      await Promise.resolve();
    });
    await step("the CA's hash, etcd's cluster ID and kube-system's UID are the same as before each kill", async () => {
      const last = await readIdentity(stage, cluster);
      assert.equal(Object.keys(last).length, 9, `three values of each master are expected; ${formatIdentity(last)}`);
      for (const earlier of identities)
        for (const [what, value] of Object.entries(earlier)) assert.equal(last[what], value, `${what} has changed`);
    });
    await verifyClusterExternally(stage, cluster);
  },
};

/** Runs barque until one of the moments arrives, and returns it. @throws if the run ends before */
export async function runUntilKillPoint(
  { operator }: Cluster,
  command: 'apply' | 'resume',
  remaining: readonly KillPoint[],
): Promise<KillPoint> {
  let triggered: KillPoint | undefined;
  const onEvent = (event: RunEvent) => {
    triggered ??= remaining.find((point) => point.triggers(event));
    if (triggered) barque.kill();
  };
  const barque: Barque =
    command === 'apply' ? operator.start('apply', { onEvent }) : operator.startInWorkspace('resume', { onEvent });
  const ended = await barque.ended;
  assert.ok(triggered, `it ended before ${remaining.map((point) => point.when).join(' and ')}\n${describeExit(ended)}`);
  assert.equal(ended.status, null, 'it was to be killed');
  return triggered;
}

/** What identifies a cluster, as far as it exists: each value by its name. */
type Identity = Readonly<Record<string, string>>;

const formatIdentity = (identity: Identity = {}): string =>
  Object.keys(identity).length === 0 ? 'nothing existed yet' : `existed: ${Object.keys(identity).join(', ')}`;

export async function readIdentity({ lab }: Stage, { nodes, topology }: Cluster): Promise<Identity> {
  const masters = nodes.filter((node) => node.role === 'master').map((node) => node.name);
  const etcd = `${etcdctl(topology, 'endpoint', 'status', '-w', 'json')} 2>/dev/null | grep -o '"cluster_id":[0-9]*'`;
  const kubectl = '/opt/barque/bin/kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=5s';
  const queries = [
    ...masters.map((node) => ['authority', node, 'sha256sum </etc/kubernetes/pki/ca.crt'] as const),
    ...masters.map((node) => ["etcd's cluster", node, etcd] as const),
    ...masters.map(
      (node) => ['kube-system', node, `${kubectl} get namespace kube-system -o 'jsonpath={.metadata.uid}'`] as const,
    ),
  ];
  const results = await Promise.all(
    queries.map(async ([what, node, command]) => {
      const output = await onNode(lab, node, `{ ${command}; } 2>/dev/null || :`);
      return [`${what} on ${node}`, output.trim()] as const;
    }),
  );
  return Object.fromEntries(results.filter(([, output]) => output !== ''));
}
