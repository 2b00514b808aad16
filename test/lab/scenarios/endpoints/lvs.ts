import assert from 'node:assert/strict';
import { isVm } from '../../topology.ts';
import { z } from 'zod';
import { endpointHostName } from '../../../../shared/spec/endpoint-hosts.ts';
import { run } from '../../command.ts';
import { inLab, type LabNode, labSpec, list, networks, off, on, onNode, vipAddress } from '../../lab.ts';
import { files } from '../../settings.ts';
import { describeExit, program } from '../barque.ts';
import { checkReapplyIsNoOp, prepareLab, expectSuccess } from '../deploy.ts';
import { checkDrillAgainstClient } from '../drill/measured.ts';
import { checkHealthy } from '../health/status.ts';
import { kubectlOutside } from '../kubectl.ts';
import type { Cluster } from '../verify-cluster.ts';
import type { Scenario, Stage } from '../stage.ts';
import { until } from '../until.ts';
import { endpointSettings } from './kinds.ts';
import { findVipHolder } from './masters.ts';
import { cutPower } from './power-cut.ts';

/** The directors are virtual machines, because the containers' kernel may have no IPVS. */
const vms = ['w2', 'w3'];

const firewall = `flush ruleset
table inet filter {
  chain input { type filter hook input priority 0; policy drop; iif lo accept; ct state established,related accept; tcp dport 22 accept; }
  chain forward { type filter hook forward priority 0; policy drop; }
}`;

interface Site {
  readonly cluster: Cluster;
  /** The cluster with its directors, one of which has the VIP. */
  readonly withDirectors: Cluster;
  readonly directors: readonly LabNode[];
  readonly writeSpec: (directors: readonly LabNode[]) => Promise<void>;
}

const directorName = ({ addresses }: LabNode): string => endpointHostName('lvs', addresses[0] ?? '');

/** @param slowClock spares the directors most of their health checks' work, where no downtime is measured */
async function prepareLvsSite(stage: Stage, { slowClock = false } = {}): Promise<Site> {
  const { lab } = stage;
  const endpoint = endpointSettings('lvs');
  const choose = (all: readonly LabNode[]) => all.filter((node) => !isVm(node));
  const cluster = await prepareLab(stage, { workers: 3, images: { w2: 'vm', w3: 'vm' }, cpus: 1, slowClock, endpoint, choose });
  const directors = (await list(lab)).filter(isVm);
  const writeSpec = (chosen: readonly LabNode[]) =>
    cluster.operator.writeSpec({
      ...labSpec(cluster.nodes, { endpoint }),
      directors: chosen.map(({ addresses: [address = ''] }) => ({ address })),
    });
  await writeSpec(directors);
  await prioritizeDirectors(stage);
  return {
    cluster,
    withDirectors: { ...cluster, nodes: [...cluster.nodes, ...directors], vipHolderCount: 1 },
    directors,
    writeSpec,
  };
}

/**
 * Real directors do not share CPUs with the masters. So the emulators get a high priority (across sessions the kernel schedules by
 * autogroup), but are excluded from one CPU: otherwise two busy emulators would starve the masters and the measuring clients.
 */
const prioritizeDirectors = ({ lab }: Stage): Promise<unknown> =>
  run('sh', [
    '-c',
    `allowed=$(taskset -p $$); allowed=0x\${allowed##* }
    for vm; do
      pid=$(cat "$vm/pid")
      taskset -a -p "$(printf %x $((allowed & (allowed - 1))))" $pid
      renice -n -15 -p $(ls /proc/$pid/task)
      until echo -19 >/proc/$pid/autogroup || [ ! -e /proc/$pid/autogroup ]; do sleep 0.2; done
    done`,
    'sh',
    ...vms.map((vm) => files.node(lab, vm)),
  ]);

const statusLine = z.object({
  vipHolders: z.array(z.string()),
  directors: z.array(z.object({ host: z.string(), state: z.string(), pool: z.array(z.string()) })),
});

async function readStatus({ lab }: Stage, { operator: { workspace, secrets } }: Cluster) {
  const argv = [process.execPath, program, 'status', '-w', workspace, '--secrets', secrets, '--json'];
  const stdout = await inLab(lab, ['sh', '-c', '"$@"; true', 'sh', ...argv]);
  return statusLine.parse(JSON.parse(stdout.trim().split('\n').at(-1) ?? ''));
}

const waitForPools = (
  stage: Stage,
  { cluster }: Site,
  directors: readonly LabNode[],
  pool: readonly string[],
): Promise<boolean> =>
  until(
    `the directors forward to ${pool.join(', ')}`,
    60,
    async () => {
      const status = await readStatus(stage, cluster);
      assert.deepEqual(
        status.directors,
        directors.map((one) => ({ host: directorName(one), state: 'running', pool })),
      );
      assert.equal(status.vipHolders.length, 1);
      return true;
    },
    stage.signal,
  );

async function checkLoadSpread(stage: Stage, { operator, version, nodes }: Cluster): Promise<void> {
  const kubectl = await kubectlOutside(stage, operator, version);
  const responses: string[] = [];
  while (responses.length < 60) responses.push(await kubectl(['get', '--raw', '/api']));
  const counts = nodes
    .filter(({ role }) => role === 'master')
    .map(({ addresses: [address = ''] }) => responses.filter((response) => response.includes(`"${address}:6443"`)).length);
  stage.say(`        60 connections to the VIP were answered by the masters as ${counts.join(', ')}`);
  assert.ok(counts.every((count) => count >= 15));
}

async function assertCleaned({ lab }: Stage, { name }: LabNode): Promise<void> {
  const listLeftovers = `ls -d /etc/barque /opt/barque /var/lib/barque/cluster /etc/systemd/system/barque* 2>/dev/null
    grep ^TCP /proc/net/ip_vs; nft list ruleset | grep barque; ip -o address show to ${vipAddress(1)}; grep 1 /proc/sys/net/ipv4/ip_forward; true`;
  assert.equal(await onNode(lab, name, listLeftovers), '');
}

/** Gives the backup director another address for a while. SSH cannot reach it meanwhile, so it records its addresses itself. */
async function checkLostAddress(stage: Stage, { withDirectors, directors }: Site): Promise<void> {
  const { lab, signal } = stage;
  const holder = await findVipHolder(stage, withDirectors);
  const backup = directors.find(({ name }) => name !== holder);
  assert.ok(backup);
  const [own, other] = [backup.addresses[0] ?? '', `${networks[0]}.122`];
  const input = `set -- $(ip -o -4 address show to ${own})
    echo 1 >/proc/sys/net/ipv4/conf/$2/promote_secondaries
    # NetworkManager's subnet route is deleted with the address
    swap() { ip address add $3/24 dev $1 && ip address delete $2/24 dev $1 && ip route replace ${networks[0]}.0/24 dev $1; }
    swap $2 ${own} ${other}
    sleep 10
    seen=$(ip -br -4 address show dev $2)
    swap $2 ${other} ${own}
    echo "$seen" >/run/addresses`;
  await onNode(lab, backup.name, 'cat >/run/readdress && systemd-run --no-block sh /run/readdress', { input });
  const seen = await until('it has its address again', 60, () => onNode(lab, backup.name, 'grep . /run/addresses'), signal);
  assert.deepEqual(seen.match(/[\d.]+(?=\/24)/g), [other]);
  assert.equal(await findVipHolder(stage, withDirectors), holder);
}

const all = ['m1', 'm2', 'm3'];

async function checkMembershipChanges(stage: Stage, site: Site): Promise<void> {
  const { lab, step, signal } = stage;
  const { cluster, withDirectors, directors, writeSpec } = site;
  const { operator } = cluster;
  const apply = () => expectSuccess(operator.run('apply'));
  const countRealServers = async () => (await onNode(lab, 'w2', 'grep -c real_server /etc/barque/lvs/keepalived.conf')).trim();
  await step('a master is removed and added again: the directors update their pools, and the VIP does not move', async () => {
    const holder = await findVipHolder(stage, withDirectors);
    await expectSuccess(operator.operate(['node', 'remove', 'm3']).ended);
    assert.equal(await countRealServers(), '2');
    await waitForPools(stage, site, directors, ['m1', 'm2']);
    await writeSpec(directors);
    await apply();
    await waitForPools(stage, site, directors, all);
    assert.equal(await findVipHolder(stage, withDirectors), holder);
  });
  await step('the director with the VIP is removed and cleaned, and added again', async () => {
    const holder = await findVipHolder(stage, withDirectors);
    const remaining = directors.filter(({ name }) => name !== holder);
    await writeSpec(remaining);
    await apply();
    await waitForPools(stage, site, remaining, all);
    for (const one of directors.filter(({ name }) => name === holder)) await assertCleaned(stage, one);
    await writeSpec(directors);
    await apply();
    await waitForPools(stage, site, directors, all);
  });
  await step('LVS is stopped on both directors: an apply starts it', async () => {
    for (const name of vms) await onNode(lab, name, 'systemctl stop barque-lvs');
    assert.deepEqual(
      (await readStatus(stage, cluster)).directors.map(({ state }) => state),
      ['stopped', 'stopped'],
    );
    await apply();
    await waitForPools(stage, site, directors, all);
  });
  await step('a director that is off is removed; after it boots, it does not take the VIP', async () => {
    await off(lab, 'w3');
    await writeSpec(directors.slice(0, 1));
    const { warnings } = await apply();
    assert.ok(warnings.some(({ problem }) => problem.code === 'check.director-not-cleaned'));
    await on(lab, 'w3', { signal });
    const hasPool = () => onNode(lab, 'w3', 'sh /etc/barque/lvs/director ready').then(() => true);
    await until('it runs LVS', 120, hasPool, signal);
    await apply();
    assert.equal(await findVipHolder(stage, withDirectors), 'w2');
    await writeSpec(directors);
    await apply();
  });
}

const lvs: Scenario = {
  name: 'lvs',
  shows: 'LVS on two directors with kernels of their own: the spread, power cuts, a firewall, the drill',
  minutes: 45,
  run: async (stage) => {
    const { lab, step, check, signal } = stage;
    const site = await prepareLvsSite(stage);
    const { cluster, withDirectors, directors } = site;
    const { operator } = cluster;
    await step('the directors get a firewall that drops all but SSH', async () => {
      const enableFirewall = `echo '${firewall}' >/etc/nftables.conf && systemctl enable --now nftables`;
      await Promise.all(vms.map((name) => onNode(lab, name, enableFirewall)));
    });
    await step('apply', () => expectSuccess(operator.run('apply')));
    await check('requests spread over three masters', () => checkLoadSpread(stage, cluster));
    await step('a director that has lost its address does not keep the VIP', () => checkLostAddress(stage, site));
    await cutPower(stage, cluster, 'lvs', 'behind');
    await cutPower(stage, withDirectors, 'lvs', 'holder');
    await prioritizeDirectors(stage);
    await step('a firewall reload flushes all rules, and the directors restore their own', async () => {
      await waitForPools(stage, site, directors, all);
      await Promise.all(vms.map((name) => onNode(lab, name, 'systemctl reload nftables')));
      const kubectl = await kubectlOutside(stage, operator, cluster.version);
      await until('the API answers', 20, () => kubectl(['--request-timeout=2s', 'get', '--raw', '/readyz']), signal);
    });
    await checkDrillAgainstClient(stage, cluster, 'lvs');
  },
};

const members: Scenario = {
  name: 'lvs-members',
  shows: 'LVS: masters and directors come and go, stopped directors are repaired, and a reset cleans them',
  minutes: 50,
  run: async (stage) => {
    const { lab, step } = stage;
    const site = await prepareLvsSite(stage, { slowClock: true });
    const { cluster, directors } = site;
    const { operator } = cluster;
    await step('a Kubernetes node is refused as a director', async () => {
      await onNode(lab, 'w3', 'mkdir /etc/kubernetes && touch /etc/kubernetes/kubelet.conf');
      const ended = await operator.run('apply');
      await onNode(lab, 'w3', 'rm -r /etc/kubernetes');
      assert.deepEqual(
        ended.problems.map(({ code }) => code),
        ['check.director-in-use'],
        describeExit(ended),
      );
    });
    await step('apply', () => expectSuccess(operator.run('apply')));
    await checkHealthy(stage, cluster, 'lvs');
    await checkReapplyIsNoOp(stage, operator);
    await checkMembershipChanges(stage, site);
    await step('a reset cleans the directors', async () => {
      await expectSuccess(operator.operate(['reset', '--all', '--confirm', 'lab']).ended);
      for (const one of directors) await assertCleaned(stage, one);
    });
  },
};

export const withLvs: readonly Scenario[] = [lvs, members];
