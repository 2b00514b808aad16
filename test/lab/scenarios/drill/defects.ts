import assert from 'node:assert/strict';
import { onNode } from '../../lab.ts';
import { findVipHolder } from '../endpoints/masters.ts';
import { etcdctl, readEtcdStatus } from '../etcd.ts';
import { getObjects, isReady, kubectlOutside } from '../kubectl.ts';
import type { Cluster } from '../verify-cluster.ts';
import type { Stage } from '../stage.ts';
import { until } from '../until.ts';
import { runDrill } from './measured.ts';

/** Asserts that the drill fails with this problem code, and with no others except `allowedCodes`. */
export async function assertDrillFails(
  stage: Stage,
  cluster: Cluster,
  args: readonly string[],
  code: string,
  ...allowedCodes: string[]
): Promise<void> {
  const { status, problems, events } = await runDrill(stage, cluster, args);
  const all = [...problems, ...events.flatMap((event) => (event.type === 'run-finished' ? event.problems : []))];
  assert.ok(status === 1 || status === 2, `exit status ${String(status)}`);
  assert.deepEqual(
    [...new Set(all.map((one) => one.code))].filter((one) => !allowedCodes.includes(one)),
    [code],
  );
  stage.say(`        ${code}: ${JSON.stringify(all.find((one) => one.code === code)?.params)}`);
}

/** Injects four HA defects that leave all nodes Ready, in a cluster with a VIP and external etcd. The last one is not reverted. */
export async function checkDrillFindsDefects(stage: Stage, cluster: Cluster): Promise<void> {
  const { lab, signal } = stage;
  const kubectl = await kubectlOutside(stage, cluster.operator, cluster.version);
  const masters = cluster.nodes.filter(({ role }) => role === 'master');
  const addressOf = (name: string) => masters.find((node) => node.name === name)?.addresses[0] ?? '';

  // test both directions: whichever backup wins the election uses only one
  for (const [first, second] of [
    [0, 1],
    [1, 0],
  ] as const)
    await stage.check(
      `the drill detects VRRP blocked from the ${first === 0 ? 'lower' : 'higher'} backup to the other`,
      async () => {
        const holder = await findVipHolder(stage, cluster);
        const backups = masters.map(({ name }) => name).filter((name) => name !== holder);
        const [sender = '', receiver = ''] = [backups[first], backups[second]];
        const policy = `src ${addressOf(sender)} dst ${addressOf(receiver)} proto 112 dir in`;
        await onNode(lab, receiver, `ip xfrm policy add ${policy} action block`);
        await assertDrillFails(stage, cluster, ['--fault', 'keepalived'], 'drill.split-brain').finally(() =>
          onNode(lab, receiver, `ip xfrm policy delete ${policy}`),
        );
        await until('one holder of the VIP', 10, () => findVipHolder(stage, cluster), signal);
      },
    );

  await stage.check('the drill detects a kubelet that points at a single master', async () => {
    const conf = '/etc/kubernetes/kubelet.conf';
    await onNode(
      lab,
      'w1',
      `sed -i.kept 's|server: .*|server: https://${addressOf('m2')}:6443|' ${conf} && systemctl restart kubelet`,
    );
    await assertDrillFails(stage, cluster, [], 'drill.pinned-client').finally(() =>
      onNode(lab, 'w1', `mv ${conf}.kept ${conf} && systemctl restart kubelet`),
    );
  });

  await stage.check('the drill detects that both DNS pods are on one node', async () => {
    const dns = ['-n', 'kube-system', 'pods', '-l', 'k8s-app=kube-dns'];
    const runsOnNodes = (count: number) => async () => {
      const pods = await getObjects(kubectl, ...dns);
      return (
        (pods.length === 2 && pods.every(isReady) && new Set(pods.map(({ spec }) => spec?.nodeName)).size === count) || undefined
      );
    };
    const [first, second] = await getObjects(kubectl, ...dns);
    const others = cluster.nodes.map(({ name }) => name).filter((name) => name !== first?.spec?.nodeName);
    await kubectl(['cordon', ...others]);
    await kubectl(['-n', 'kube-system', 'delete', 'pod', second?.metadata.name ?? '']);
    await until('CoreDNS on one node', 60, runsOnNodes(1), signal);
    await kubectl(['uncordon', ...others]);
    await assertDrillFails(stage, cluster, [], 'drill.dns-on-one-node');
    // the remedy that the problem names
    await kubectl(['-n', 'kube-system', 'delete', 'pod', first?.metadata.name ?? '']);
    await until('CoreDNS on two nodes', 60, runsOnNodes(2), signal);
  });

  await stage.check('the drill detects an etcd member that is still a learner', async () => {
    const { id = '' } = (await readEtcdStatus(lab, 'm1', 'external')).members.find(({ name }) => name === 'm3') ?? {};
    await onNode(lab, 'm1', etcdctl('external', 'member', 'remove', BigInt(id).toString(16)));
    await onNode(lab, 'm3', 'systemctl stop barque-etcd && rm -rf /var/lib/etcd/member');
    const add = etcdctl('external', 'member', 'add', 'm3', '--learner', `--peer-urls=https://${addressOf('m3')}:2380`);
    await until('the learner is added', 30, () => onNode(lab, 'm1', add), signal);
    const existing = '/ETCD_INITIAL_CLUSTER_STATE/s/new/existing/';
    await onNode(
      lab,
      'm3',
      `grep -rl ETCD_INITIAL_CLUSTER_STATE /etc/etcd /etc/barque /etc/systemd/system | xargs sed -i '${existing}' && touch /var/lib/barque/etcd-founding && systemctl daemon-reload && systemctl start --no-block barque-etcd`,
    );
    await until(
      'the learner has started',
      60,
      async () => /started, m3,.*true/.exec(await onNode(lab, 'm1', etcdctl('external', 'member', 'list'))) ?? undefined,
      signal,
    );
    // m3 may have had the VIP
    await until('all nodes are Ready', 60, async () => (await getObjects(kubectl, 'nodes')).every(isReady) || undefined, signal);
    await assertDrillFails(stage, cluster, [], 'drill.learner');
  });
}
