import assert from 'node:assert/strict';
import { etcdBalancerFiles } from '../../../shared/components/etcd-balancer/balancer.ts';
import { autoRenewal } from '../../../shared/templates/auto-renewal.ts';
import { scheduledBackups } from '../../../shared/templates/scheduled-backup.ts';
import { type LabNode, labSpec, off, onNode } from '../lab.ts';
import { describeExit } from './barque.ts';
import { checkReapplyIsNoOp, deploy, expectSuccess, prepareLab } from './deploy.ts';
import { checkDrillAgainstClient } from './drill/measured.ts';
import { changesBetween, readFullFootprints } from './footprint.ts';
import { checkHealthy, readHealth } from './health/status.ts';
import { backdateLeaves } from './in-use/expire.ts';
import { getObjects, isReady, kubectlOutside } from './kubectl.ts';
import { newestBackup, type Spec } from './operator.ts';
import type { Scenario, Stage } from './stage.ts';
import { deployService, whileCallingService } from './upgrade/workload.ts';
import { until } from './until.ts';
import { upgradeBundle } from './upgrade/bundle.ts';
import type { Cluster } from './verify-cluster.ts';
import { whileWriting } from './while-writing.ts';
import { findMissingConda, hasKits } from '../kit/kit.ts';
import { condaForgePath } from '../kit/recipes.ts';

const DAY = 86_400_000;
/** The lab knows only masters and workers, so these workers get the role. */
const etcdHosts = ['w2', 'w3', 'w4'];

function specWith(nodes: readonly LabNode[], members: readonly string[], kubernetes?: string): Spec {
  const spec = labSpec(nodes, kubernetes === undefined ? {} : { kubernetes });
  return { ...spec, nodes: spec.nodes.map((node) => (members.includes(node.name) ? { ...node, roles: ['etcd'] } : node)) };
}

const barque = ({ operator }: Cluster, ...args: string[]) => expectSuccess(operator.operate(args).ended);

/** Asks etcd from a master, and so through its load balancer. */
const checkMembers = ({ check, lab }: Stage, members: readonly string[]): Promise<void> =>
  check(`etcd's members are ${members.join(', ')}, and no master runs one`, async () => {
    const pki = '--cacert /etc/etcd/pki/ca.crt --cert /etc/etcd/pki/client.crt --key /etc/etcd/pki/client.key';
    const list = await onNode(lab, 'm1', `/opt/barque/bin/etcdctl --endpoints https://127.0.0.1:2379 ${pki} member list`);
    assert.deepEqual(
      list
        .trim()
        .split('\n')
        .map((line) => line.split(', ')[2])
        .sort(),
      members,
    );
    for (const master of ['m1', 'm2']) assert.equal(await onNode(lab, master, 'pgrep -xc etcd || :'), '0\n');
  });

/** Clients get through even if every check fails, so only the load balancers' health pages show that the checks work. */
const checkBalancers = ({ check, lab, signal }: Stage): Promise<void> =>
  check('the load balancers check the members with the current certificate, and no member has a plain port', async () => {
    const certificate = `openssl x509 -noout -serial -in /etc/etcd/pki/client.crt | cut -d= -f2`;
    const loaded = `echo 'show ssl cert /dev/shm/client.pem' | socat - ${etcdBalancerFiles.adminSocket} | grep -ci "Serial: 0*$(${certificate})"`;
    for (const master of ['m1', 'm2']) {
      await until(`${master} has loaded its certificate`, 30, () => onNode(lab, master, loaded), signal);
      assert.match(await onNode(lab, master, `curl -s --unix-socket ${etcdBalancerFiles.socket} http://haproxy/`), / up$/);
    }
    assert.match(await onNode(lab, 'w2', "ss -Hltn 'sport = :2381'"), /^LISTEN [\d ]+127\.0\.0\.1:2381 .*\n$/);
  });

const operations: Scenario = {
  name: 'etcd-hosts/operations',
  shows:
    'two masters and three etcd hosts: deployment, status, the drill, backup and restore, renewal, a CA rotation, a lost member is replaced, and a reset leaves no trace',
  minutes: 75,
  expectedSeconds: 1500,
  run: async (stage) => {
    const { lab, step, check, signal } = stage;
    const cluster = await prepareLab(stage, { masters: 2, workers: 5 });
    const { operator, nodes, version } = cluster;
    const without = (name: string) => nodes.filter((node) => node.name !== name);
    const staying = without('w3').map(({ name }) => name);
    const before = await readFullFootprints(stage, staying);
    await step('an even number of members is refused', async () => {
      await operator.writeSpec(specWith(without('w5'), ['w2', 'w3']));
      const ended = await operator.run('apply');
      assert.deepEqual([ended.status, ended.problems.map(({ code }) => code)], [2, ['check.even-members']], describeExit(ended));
    });
    await operator.writeSpec(specWith(without('w5'), etcdHosts));
    await step('apply: two masters, three etcd hosts, a worker', () => expectSuccess(operator.run('apply')));
    await checkMembers(stage, etcdHosts);
    await checkHealthy(stage, cluster, 'deployed', 60);
    await checkReapplyIsNoOp(stage, operator);
    await checkDrillAgainstClient(stage, cluster, 'keepalived');

    const kubectl = await kubectlOutside(stage, operator, version);
    await check('a restore brings back what the backup has, and nothing later', async () => {
      await kubectl(['create', 'configmap', 'before']);
      await barque(cluster, 'backup');
      const backup = await newestBackup(operator);
      await kubectl(['create', 'configmap', 'after']);
      await barque(cluster, 'restore', backup, '--confirm', 'lab');
      const names = (await getObjects(kubectl, 'configmaps')).map(({ metadata }) => metadata.name);
      assert.deepEqual(
        names.filter((name) => name === 'before' || name === 'after'),
        ['before'],
      );
    });
    await whileWriting(stage, cluster, 'certs renew', () => barque(cluster, 'certs', 'renew'));
    for (const phase of ['trust', 'switch', 'drop'])
      await step(`rotate-ca ${phase}`, () => barque(cluster, 'certs', 'rotate-ca', phase));
    await checkHealthy(stage, cluster, 'after the rotation', 90);
    await checkBalancers(stage);

    await step('w3 is lost', async () => {
      await off(lab, 'w3');
      const isLost = async () =>
        (await getObjects(kubectl, 'nodes')).some((one) => one.metadata.name === 'w3' && !isReady(one)) || undefined;
      await until('w3 is not Ready', 120, isLost, signal, 2000);
    });
    await operator.writeSpec(specWith(without('w3'), ['w2', 'w4', 'w5']));
    await whileWriting(stage, cluster, 'node replace w3', () =>
      barque(cluster, 'node', 'replace', 'w3', '-f', operator.specFile, '-b', operator.bundle),
    );
    await checkMembers(stage, ['w2', 'w4', 'w5']);
    await checkHealthy(stage, cluster, 'after the replacement', 60);

    await step('reset', () => barque(cluster, 'reset', '--all', '--confirm', 'lab'));
    await check('every host is back in its initial state', async () => {
      assert.deepEqual(changesBetween(before, await readFullFootprints(stage, staying)), []);
    });
  },
};

async function checkTimers(stage: Stage, cluster: Cluster): Promise<void> {
  const { lab, check } = stage;
  const onAll = (hosts: readonly string[], command: string) => Promise.all(hosts.map((host) => onNode(lab, host, command)));
  await check('the backup timers of the etcd hosts take one snapshot, which Barque fetches', async () => {
    const listings = await onAll(etcdHosts, `systemctl start ${scheduledBackups.service}; ls /var/lib/barque/backups`);
    assert.equal(listings.join('').match(/\.db$/gm)?.length, 1);
    await barque(cluster, 'backup', '--fetch');
  });
  await check('the renewal timers of masters and etcd hosts renew certificates that are due', async () => {
    const hosts = ['m1', 'm2', 'm3', ...etcdHosts];
    const validity = { notBefore: new Date(Date.now() - 364 * DAY), notAfter: new Date(Date.now() + DAY) };
    await backdateLeaves(lab, hosts, cluster.operator.workspace, validity, 3);
    const logs = await onAll(hosts, `systemctl start ${autoRenewal.service}; journalctl -u ${autoRenewal.service} -o cat`);
    for (const log of logs) assert.match(log, /the certificates are renewed/);
    for (const verdict of await onAll(hosts, `openssl x509 -checkend ${300 * 86_400} -in /etc/etcd/pki/client.crt`))
      assert.match(verdict, /will not expire/);
  });
}

const move: Scenario = {
  name: 'etcd-hosts/move',
  shows:
    'the members of a running cluster move from three masters to three new hosts, under a writing client; the move is killed once; then the timers back up and renew',
  minutes: 30,
  expectedSeconds: 420,
  run: async (stage) => {
    const { check, say } = stage;
    const deployed = (nodes: readonly LabNode[]) => nodes.filter(({ name }) => !etcdHosts.includes(name));
    let all: readonly LabNode[] = [];
    const cluster = await deploy(stage, { workers: 4, choose: (nodes) => deployed((all = nodes)) });
    const { operator } = cluster;
    await operator.writeSpec(specWith(all, etcdHosts));
    await whileWriting(stage, cluster, 'apply: three etcd hosts join', () => expectSuccess(operator.run('apply')));
    await check('status advises the move', async () => {
      assert.ok((await readHealth(stage, operator)).findings.some(({ problem }) => problem.code === 'etcd.move-pending'));
    });
    await whileWriting(stage, cluster, 'etcd move, killed and resumed', async () => {
      const removed = new Set<string>();
      const running = operator.operate(['etcd', 'move', '-b', operator.bundle], {
        onEvent: (event) => {
          if (event.type !== 'resource-changed' || !event.step.startsWith('retire-etcd-member') || !event.what.includes('member'))
            return;
          if (removed.add(event.step).size === 2) running.kill();
        },
      });
      const killed = await running.ended;
      assert.equal(killed.status, null, `it was to be killed: ${describeExit(killed)}`);
      say(`        killed in ${[...removed].join(', then in ')}, after the member's removal`);
      const resumed = await barque(cluster, 'resume');
      return { seconds: killed.seconds + resumed.seconds, events: [...killed.events, ...resumed.events] };
    });
    await checkMembers(stage, etcdHosts);
    await checkHealthy(stage, cluster, 'moved', 60);
    await checkReapplyIsNoOp(stage, operator);
    await checkTimers(stage, cluster);
    await checkBalancers(stage);
  },
};

const [from = '', to = ''] = condaForgePath.slice(-2);

const upgrade: Scenario = {
  name: 'etcd-hosts/upgrade',
  shows: `two masters and three etcd hosts are upgraded from ${from} to ${to}, and etcd from 3.5 to 3.6, under a writing client and a client of a service`,
  minutes: 60,
  expectedSeconds: 600,
  isCached: hasKits(from, to),
  lacks: findMissingConda,
  run: async (stage) => {
    const cluster = await prepareLab(stage, { masters: 2, workers: 5, version: from });
    const path = await stage.step(`bundle of ${to}`, () => upgradeBundle(stage, from, to));
    await cluster.operator.writeSpec(specWith(cluster.nodes, etcdHosts, from));
    await stage.step('apply', () => expectSuccess(cluster.operator.run('apply')));
    await deployService(await kubectlOutside(stage, cluster.operator, from));
    // this version's kube-proxy lacks the early ping
    await whileCallingService(stage, cluster.nodes[0]?.addresses[0] ?? '', () =>
      whileWriting(stage, cluster, 'upgrade', () => barque(cluster, 'upgrade', '-b', path)),
    );
    await stage.check('every member runs etcd 3.6', async () => {
      for (const host of etcdHosts)
        assert.match(await onNode(stage.lab, host, '/proc/$(pgrep -x etcd)/exe --version'), /Version: 3\.6/);
    });
    await checkHealthy(stage, cluster, 'upgraded', 90);
  },
};

export const etcdHostScenarios = [operations, move, upgrade];
