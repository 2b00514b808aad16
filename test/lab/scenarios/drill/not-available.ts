import assert from 'node:assert/strict';
import { onNode } from '../../lab.ts';
import { holderOf } from '../endpoints/masters.ts';
import { etcdctl, etcdSays } from '../etcd.ts';
import { getObjects, isReady, kubectlOutside } from '../kubectl.ts';
import type { Cluster } from '../proofs.ts';
import type { Stage } from '../stage.ts';
import { until } from '../until.ts';
import { drilled } from './measured.ts';

/** The drill fails, with this cause among its problems and no others than those that may follow from it. */
export async function failsWith(
  stage: Stage,
  cluster: Cluster,
  args: readonly string[],
  code: string,
  ...also: string[]
): Promise<void> {
  const { status, problems, events } = await drilled(stage, cluster, args);
  const all = [...problems, ...events.flatMap((event) => (event.type === 'run-finished' ? event.problems : []))];
  assert.ok(status === 1 || status === 2, `exit status ${String(status)}`);
  assert.deepEqual(
    [...new Set(all.map((one) => one.code))].filter((one) => !also.includes(one)),
    [code],
  );
  stage.say(`        ${code}: ${JSON.stringify(all.find((one) => one.code === code)?.params)}`);
}

/** Four defects of a cluster with a VIP and external etcd whose nodes are all Ready. The last one stays. */
export async function findsDefects(stage: Stage, cluster: Cluster): Promise<void> {
  const { lab, signal } = stage;
  const kubectl = await kubectlOutside(stage, cluster.operator, cluster.version);
  const masters = cluster.nodes.filter(({ role }) => role === 'master');
  const addressOf = (name: string) => masters.find((node) => node.name === name)?.addresses[0] ?? '';

  // whichever backup wins the election, one direction is not used by it
  for (const [first, second] of [
    [0, 1],
    [1, 0],
  ] as const)
    await stage.check(`VRRP is blocked from the ${first === 0 ? 'lower' : 'higher'} backup to the other`, async () => {
      const holder = await holderOf(stage, cluster);
      const backups = masters.map(({ name }) => name).filter((name) => name !== holder);
      const [unheard = '', deaf = ''] = [backups[first], backups[second]];
      const policy = `src ${addressOf(unheard)} dst ${addressOf(deaf)} proto 112 dir in`;
      await onNode(lab, deaf, `ip xfrm policy add ${policy} action block`);
      await failsWith(stage, cluster, ['--fault', 'keepalived'], 'drill.split-brain').finally(() =>
        onNode(lab, deaf, `ip xfrm policy delete ${policy}`),
      );
      await until('one holder of the VIP', 10, () => holderOf(stage, cluster), signal);
    });

  await stage.check('a kubelet points at one master', async () => {
    const conf = '/etc/kubernetes/kubelet.conf';
    await onNode(
      lab,
      'w1',
      `sed -i.kept 's|server: .*|server: https://${addressOf('m2')}:6443|' ${conf} && systemctl restart kubelet`,
    );
    await failsWith(stage, cluster, [], 'drill.pinned-client').finally(() =>
      onNode(lab, 'w1', `mv ${conf}.kept ${conf} && systemctl restart kubelet`),
    );
  });

  await stage.check('both DNS pods are on one node', async () => {
    const dns = ['-n', 'kube-system', 'pods', '-l', 'k8s-app=kube-dns'];
    const nodesAre = (count: number) => async () => {
      const pods = await getObjects(kubectl, ...dns);
      return (
        (pods.length === 2 && pods.every(isReady) && new Set(pods.map(({ spec }) => spec?.nodeName)).size === count) || undefined
      );
    };
    const [first, second] = await getObjects(kubectl, ...dns);
    const others = cluster.nodes.map(({ name }) => name).filter((name) => name !== first?.spec?.nodeName);
    await kubectl(['cordon', ...others]);
    await kubectl(['-n', 'kube-system', 'delete', 'pod', second?.metadata.name ?? '']);
    await until('CoreDNS on one node', 60, nodesAre(1), signal);
    await kubectl(['uncordon', ...others]);
    await failsWith(stage, cluster, [], 'drill.dns-on-one-node');
    // the remedy that the problem names
    await kubectl(['-n', 'kube-system', 'delete', 'pod', first?.metadata.name ?? '']);
    await until('CoreDNS on two nodes', 60, nodesAre(2), signal);
  });

  await stage.check('an etcd member is a learner', async () => {
    const { id = '' } = (await etcdSays(lab, 'm1', 'external')).members.find(({ name }) => name === 'm3') ?? {};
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
    await failsWith(stage, cluster, [], 'drill.learner');
  });
}
