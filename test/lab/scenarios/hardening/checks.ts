import assert from 'node:assert/strict';
import { z } from 'zod';
import { type Scan, scan } from '../../../../shared/cluster/scan/scan.ts';
import { inLab, onNode, vipAddress } from '../../lab.ts';
import { program } from '../barque.ts';
import { etcdctl } from '../etcd.ts';
import { kubectlOutside } from '../kubectl.ts';
import { type Cluster, findVipHolders } from '../verify-cluster.ts';
import type { Stage } from '../stage.ts';
import { until } from '../until.ts';

/** How many Secrets etcd has, and how many of them are encrypted. */
export async function countSecretsInEtcd({ lab }: Stage, { topology }: Cluster): Promise<{ all: number; encrypted: number }> {
  const output = await onNode(lab, 'm1', etcdctl(topology, 'get', '--prefix', '/registry/secrets/', '-w', 'json'));
  const { kvs } = z.object({ kvs: z.array(z.object({ value: z.string() })) }).parse(JSON.parse(output));
  return { all: kvs.length, encrypted: kvs.filter(({ value }) => atob(value).startsWith('k8s:enc:secretbox')).length };
}

/** Tests from outside what strict hardening promises. */
export async function verifyStrictHardening(stage: Stage, cluster: Cluster): Promise<void> {
  const { lab, check } = stage;
  const kubectl = await kubectlOutside(stage, cluster.operator, cluster.version);
  await kubectl(['create', 'secret', 'generic', 'marked', '--from-literal=word=not-for-logs']);
  await check('every Secret is encrypted in etcd', async () => {
    const { all, encrypted } = await countSecretsInEtcd(stage, cluster);
    assert.equal(encrypted, all);
  });
  await check('the audit log has the request for a Secret, and not its content', async () => {
    const logs = ['m1', 'm2', 'm3'].map((name) => onNode(lab, name, 'grep marked /var/log/kubernetes/audit/audit.log || :'));
    const log = (await Promise.all(logs)).join('');
    assert.match(log, /"verb":"create".*"resource":"secrets"/);
    assert.ok(!log.includes(btoa('not-for-logs')));
  });
  await check('anonymous requests reach only the health endpoints, and a privileged pod is rejected', async () => {
    const anonymous = (path: string) =>
      inLab(lab, ['curl', '-sk', '-o', '/dev/null', '-w', '%{http_code}', `https://${vipAddress(1)}:6443${path}`]);
    assert.deepEqual([await anonymous('/readyz'), await anonymous('/version')], ['200', '401']);
    await assert.rejects(kubectl(['run', 'takes-over', '--image=none', '--privileged']), /violates PodSecurity/);
  });
  await check('each administrator group has only the permissions of its role', async () => {
    const { workspace } = cluster.operator;
    const actions = ['patch nodes', 'create rolebindings', 'list clusterroles', 'get secrets', 'create pods'];
    const expected = {
      system: ['patch nodes'],
      security: ['create rolebindings', 'list clusterroles'],
      audit: ['list clusterroles'],
    };
    for (const [user, rights] of Object.entries(expected)) {
      await inLab(lab, [
        process.execPath,
        program,
        'kubeconfig',
        '-w',
        workspace,
        '--user',
        user,
        '--group',
        `barque:${user}-admins`,
      ]);
      const kubeconfigArgs = ['--kubeconfig', `${workspace}/exports/users/${user}.conf`];
      const results = await Promise.allSettled(
        actions.map((action) => kubectl([...kubeconfigArgs, 'auth', 'can-i', ...action.split(' ')])),
      );
      assert.deepEqual(
        actions.filter((_, i) => results[i]?.status === 'fulfilled'),
        rights,
        user,
      );
    }
  });
  await check('a VRRP advertisement from a worker is ignored', async () =>
    assert.equal(await yieldsToWorker(stage, cluster), false),
  );
  await check('the scan finds the settings, and no listener with old ciphers', async () => {
    const { items } = await scanAndAssertModernTls(stage, cluster);
    const strict = items.filter(({ id }) => ['1.2.5', '1.2.15', '1.2.16', '1.2.27', '1.3.2', '1.4.1'].includes(id));
    assert.deepEqual([...new Set(strict.map(({ state }) => state))], ['recommended']);
  });
}

/** Perl: for two seconds, VRRP 3 adverts (RFC 5798) with priority 254. Arguments: from, to, the VIP. */
const adverts = `use Socket; my ($from, $to, $address) = map { inet_aton($_) } @ARGV;
socket(S, PF_INET, SOCK_RAW, 112) or die $!; setsockopt(S, 0, 2, 255);
my $head = pack("C4n", 0x31, 51, 254, 1, 20);
my $sum = unpack("%32n*", $from . $to . pack("nn", 112, 12) . $head . $address);
$sum = ($sum & 0xffff) + ($sum >> 16) while $sum >> 16;
for (1 .. 20) { send(S, $head . pack("n", ~$sum & 0xffff) . $address, 0, sockaddr_in(0, $to)) or die $!; select(undef, undef, undef, 0.1) }`;

/** Whether the VIP holder yields to a lab worker that advertises a higher priority. */
export async function yieldsToWorker(stage: Stage, { nodes }: Cluster): Promise<boolean> {
  const [holder = ''] = await findVipHolders(stage, nodes, 1);
  const [from = '', to = ''] = ['w1', holder].map((name) => nodes.find((node) => node.name === name)?.addresses[0]);
  const log = () => onNode(stage.lab, holder, 'cat /var/log/pods/*/keepalived/*.log');
  const before = await log();
  await onNode(stage.lab, 'w1', `perl -e '${adverts}' ${from} ${to} ${vipAddress(1)}`);
  await until(
    'one master holds the VIP',
    30,
    async () => (await findVipHolders(stage, nodes, 1)).length === 1 || undefined,
    stage.signal,
  );
  const newLog = (await log()).slice(before.length);
  assert.ok(newLog.includes(from), 'no advert has arrived');
  return newLog.includes(`received advert from ${from} with higher priority`);
}

/** Freezes all API servers until every master has failed its check, and returns the VIP's holders at that time. */
export async function findHoldersWhileAllHang(stage: Stage, { nodes }: Cluster): Promise<string[]> {
  const masters = nodes.filter(({ role }) => role === 'master');
  const onMasters = (command: string) => Promise.all(masters.map(({ name }) => onNode(stage.lab, name, command)));
  const lastCheck = "cat /var/log/pods/*/keepalived/*.log | grep 'VRRP_Script(api)' | tail -n 1";
  await onMasters('pkill -STOP -x kube-apiserver');
  try {
    const haveFailed = async () => (await onMasters(lastCheck)).every((line) => line.includes('failed')) || undefined;
    await until('every master has failed its check', 30, haveFailed, stage.signal);
    return await findVipHolders(stage, nodes, 1);
  } finally {
    await onMasters('pkill -CONT -x kube-apiserver');
  }
}

/** Runs `barque scan`, and reports a summary. */
export async function runScan({ lab, say }: Stage, { operator: { workspace, secrets } }: Cluster): Promise<Scan> {
  const output = await inLab(lab, [process.execPath, program, 'scan', '-w', workspace, '--secrets', secrets, '--json']);
  const line = output.split('\n').find((one) => one.startsWith('{"type":"scan"')) ?? '';
  const found = scan.extend({ type: z.literal('scan') }).parse(JSON.parse(line));
  const { items, listeners } = found;
  const others = items.filter(({ state }) => state !== 'recommended').map(({ id }) => id);
  const old = listeners.filter((one) => one.old.length > 0);
  say(`        scan: ${items.length - others.length} of ${items.length} as recommended; not: ${[...new Set(others)].join(', ')}`);
  say(`        scan: ${old.length} of ${listeners.length} listeners accept old ciphers`);
  return found;
}

/**
 * Runs `barque scan`, and asserts that no listener accepts old ciphers and that every kubelet has a certificate from the cluster's
 * CA.
 */
export async function scanAndAssertModernTls(stage: Stage, cluster: Cluster): Promise<Scan> {
  const found = await runScan(stage, cluster);
  assert.deepEqual(
    found.listeners.filter(({ old, protocol }) => old.length > 0 || protocol === undefined),
    [],
  );
  assert.deepEqual(
    found.listeners.filter(({ component }) => component === 'kubelet').map(({ issuer }) => issuer),
    cluster.nodes.map(() => 'kubernetes'),
  );
  return found;
}
