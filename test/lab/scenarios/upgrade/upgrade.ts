import assert from 'node:assert/strict';
import { defaultVersion } from '../../../../shared/catalog/releases.ts';
import * as fc from 'fast-check';
import { listBackups } from '../../../../electron/engine/workspace/backups/backups.ts';
import { availabilityLines, longestOutage } from '../../../../shared/operations/run/availability.ts';
import type { RunEvent } from '../../../../shared/operations/run/event.ts';
import { condaForgePath, previousVersion } from '../../kit/recipes.ts';
import { hasKits, findMissingConda } from '../../kit/kit.ts';
import { allButForwarding, labSpec, off, on, onNode } from '../../lab.ts';
import { type Barque, type BarqueResult, describeExit } from '../barque.ts';
import { applyQuietUpdates, checkReapplyIsNoOp, changedSteps, type DeployOptions, prepareLab, expectSuccess } from '../deploy.ts';
import { kubectlOutside } from '../kubectl.ts';
import type { Spec } from '../operator.ts';
import { type Cluster, verifyClusterExternally } from '../verify-cluster.ts';
import { buildRelease, findMissingCommit, releases } from '../releases.ts';
import type { Scenario, Stage } from '../stage.ts';
import { whileWriting } from '../while-writing.ts';
import { upgradeBundle } from './bundle.ts';
import { checkEqualsNewCluster } from './equals-new.ts';
import { checkDryRunFindsObstacles } from './obstacles.ts';
import { deployService, whileCallingService } from './workload.ts';
import { layout } from '../../../../shared/model/layout.ts';

const [v131, v134, v135, v136, v137] = [condaForgePath[0], condaForgePath[3], '1.35.12', '1.36.8', '1.37.3'];
/** The budget for the API's downtime. */
const budgetMs = 1500;
const monitored = ['--service', 'default/shop'];

/** A cluster with a service, and the bundle that upgrades it. */
export interface Upgradable extends Cluster {
  readonly to: string;
  readonly isOfEarlierRelease?: boolean;
  readonly path: string;
  readonly options: DeployOptions;
}

/**
 * Deploys version `from` with the lab's settings for `to`, as the dry run advises on cgroup v1.
 * @param release the commit of Barque that deploys; by default this checkout
 */
export async function deployForUpgrade(
  stage: Stage,
  from: string,
  to: string,
  options: DeployOptions,
  release?: string,
  settings: Partial<Spec> = {},
): Promise<Upgradable> {
  const path = await stage.step(`build an upgrade bundle from ${from} to ${to}`, () => upgradeBundle(stage, from, to));
  const runOptions = release === undefined ? {} : { program: await buildRelease(stage, release) };
  const cluster = await prepareLab(stage, {
    ...options,
    version: from,
    ...(release !== undefined && { without: allButForwarding }),
  });
  const { operator, nodes } = cluster;
  await operator.writeSpec({ ...labSpec(nodes, { ...options, kubernetes: to }), ...settings, kubernetes: { version: from } });
  await stage.step(`deployed by ${release ?? 'this checkout'}`, () => expectSuccess(operator.run('apply', runOptions)));
  await deployService(await kubectlOutside(stage, operator, from));
  return { ...cluster, to, path, options, isOfEarlierRelease: release !== undefined };
}

/** The steps that were running at this time. */
function stepsAt(events: readonly RunEvent[], time: number): string[] {
  const running = new Set<string>();
  for (const event of events.filter(({ at }) => at <= time)) {
    if (event.type === 'step-started') running.add(event.step);
    if (event.type === 'step-finished') running.delete(event.step);
  }
  return [...running];
}

/** Runs an operation under the writing client and a client of the service, and reports what Barque itself has measured. */
async function underLoad(
  stage: Stage,
  cluster: Cluster,
  title: string,
  run: () => Promise<Pick<BarqueResult, 'seconds' | 'events'>>,
) {
  const { events } = await whileCallingService(stage, cluster.nodes[0]?.addresses[0] ?? '', () =>
    whileWriting(stage, cluster, title, run, budgetMs),
  );
  const end = events.at(-1);
  const measured = (end?.type === 'run-finished' && end.availability) || [];
  for (const line of availabilityLines(measured, 'en')) stage.say(`        by Barque: ${line}`);
  for (const { probe, outages } of measured)
    for (const { from, to } of outages.filter((one) => one.to - one.from > budgetMs))
      stage.say(`        ${probe}: no answer for ${to - from} ms, during ${stepsAt(events, from).join(' ')}`);
  await stage.check('Barque has measured the API, DNS and the service', () => {
    assert.deepEqual(
      measured.map(({ sent, failed }) => sent > 10 * failed),
      [true, true, true],
    );
    return Promise.resolve();
  });
  const dns = measured.filter(({ probe }) => probe === 'dns').map((one) => longestOutage(one));
  if (dns.length > 0) stage.budget(`${title}: DNS downtime`, Math.max(...dns), 3000);
}

/** Tests an upgraded cluster as a new one is tested, and returns it with its new version and bundle. */
async function verifyUpgraded(stage: Stage, { to, path, options, ...cluster }: Upgradable): Promise<Cluster> {
  const operator = cluster.operator.with({ bundle: path });
  await operator.writeSpec(labSpec(cluster.nodes, { ...options, kubernetes: to }));
  await stage.check('no node is left cordoned', async () => {
    const kubectl = await kubectlOutside(stage, operator, to);
    assert.doesNotMatch(await kubectl(['get', 'nodes', '--show-labels']), /SchedulingDisabled|barque-/);
  });
  await verifyClusterExternally(stage, { ...cluster, version: to, operator, isUpgraded: true });
  if (cluster.isOfEarlierRelease) await applyQuietUpdates(stage, operator);
  await checkReapplyIsNoOp(stage, operator);
  return { ...cluster, version: to, operator };
}

async function upgradeUnderLoad(stage: Stage, cluster: Upgradable): Promise<Cluster> {
  await underLoad(stage, cluster, 'barque upgrade', () =>
    expectSuccess(cluster.operator.operate(['upgrade', '-b', cluster.path, ...monitored]).ended),
  );
  return verifyUpgraded(stage, cluster);
}

/** Runs barque, and kills it at the `nth` change in a step with one of these titles. */
async function killAtChange(
  start: (onEvent: (event: RunEvent) => void) => Barque,
  title: string,
  nth: number,
): Promise<BarqueResult> {
  let changes = 0;
  const barque = start((event) => {
    if (event.type === 'resource-changing' && event.step.startsWith(`${title}/`) && ++changes === nth) barque.kill();
  });
  const ended = await barque.ended;
  assert.equal(ended.status, null, `not killed in ${title}: ${describeExit(ended)}`);
  return ended;
}

const combineRuns = (runs: readonly BarqueResult[]): Pick<BarqueResult, 'seconds' | 'events'> => ({
  seconds: runs.reduce((sum, { seconds }) => sum + seconds, 0),
  events: runs.flatMap(({ events }) => events),
});

export const upgrade: Scenario = {
  name: 'upgrade',
  isCached: hasKits(v134, v135, v136, v137),
  shows: `${v134}, deployed by ${releases.second}, to ${v137} in one run, external etcd 3.6 to 3.7: the dry run names ten obstacles; five seeded SIGKILLs`,
  minutes: 60,
  lacks: async () => (await findMissingCommit(releases.second)) ?? findMissingConda(),
  run: async (stage) => {
    const cluster = await deployForUpgrade(stage, v134, v137, { workers: 2 }, releases.second);
    const { operator, path } = cluster;
    const kubectl = await kubectlOutside(stage, operator, v134);
    await stage.check('the dry run reports ten obstacles, and changes nothing', () =>
      checkDryRunFindsObstacles(stage, cluster, kubectl, path, v137),
    );
    const seed = Number(process.env['BARQUE_SEED'] ?? 1);
    const kills = [
      ['upgrade-control-plane', 5],
      ['upgrade-control-plane', 12],
      ['upgrade-etcd', 6],
      ['drain', 2],
      ['upgrade-node', 9],
    ] as const;
    // all members share one disk here, so unpacking on any node delays every fdatasync (README.md, Known difficulties)
    await whileWriting(stage, cluster, 'the images are staged', () =>
      killAtChange((onEvent) => operator.operate(['upgrade', '-b', path, ...monitored], { onEvent }), 'take-snapshot', 1),
    );
    const killAndResumeRepeatedly = async () => {
      const runs: BarqueResult[] = [];
      for (const [title, maxChange] of kills) {
        const [nth = 1] = await fc.sample(fc.noBias(fc.integer({ min: 1, max: maxChange })), {
          seed: seed + runs.length,
          numRuns: 1,
        });
        runs.push(await killAtChange((onEvent) => operator.operate(['resume'], { onEvent }), title, nth));
      }
      return combineRuns([...runs, await expectSuccess(operator.operate(['resume']).ended)]);
    };
    await underLoad(stage, cluster, 'barque upgrade, killed five times', killAndResumeRepeatedly);
    await verifyUpgraded(stage, cluster);
  },
};

export const upgradeToDefault: Scenario = {
  name: 'upgrade-to-default',
  isCached: hasKits(previousVersion),
  shows: 'from the minor version before the default one, external etcd, under a writing client and a client of a service',
  minutes: 45,
  expectedSeconds: 600,
  run: async (stage) => {
    stage.say(`        from ${previousVersion} to ${defaultVersion}`);
    const cluster = await deployForUpgrade(stage, previousVersion, defaultVersion, { workers: 2 });
    await stage.step('both CoreDNS pods are on w1', async () => {
      const kubectl = await kubectlOutside(stage, cluster.operator, previousVersion);
      const others = cluster.nodes.map(({ name }) => name).filter((name) => name !== 'w1');
      await kubectl(['cordon', ...others]);
      await kubectl(['-n', 'kube-system', 'delete', 'pods', '-l', 'k8s-app=kube-dns']);
      await kubectl(['-n', 'kube-system', 'rollout', 'status', 'deployment/coredns', '--timeout=120s']);
      await kubectl(['uncordon', ...others]);
    });
    const { operator, nodes } = await upgradeUnderLoad(stage, cluster);
    await stage.check('a new runc reaches every node, and the service keeps its containers', async () => {
      const kubectl = await kubectlOutside(stage, operator, defaultVersion);
      const containers = () => kubectl(['get', 'pods', '-n', 'default', '-o', 'jsonpath={..containerID}']);
      const before = await containers();
      await expectSuccess(
        operator.operate(['upgrade', '-b', await upgradeBundle(stage, defaultVersion, defaultVersion, 'runc')]).ended,
      );
      for (const { name } of nodes) assert.equal(await onNode(stage.lab, name, `tail -c 7 ${layout.bin}/runc`), 'patched');
      assert.deepEqual([await containers(), before !== ''], [before, true]);
    });
  },
};

export const upgradeOldEtcd: Scenario = {
  name: 'upgrade-old-etcd',
  isCached: hasKits(...condaForgePath),
  shows: `${v131} to ${v134} in one run, stacked etcd 3.5 to 3.6; the result equals a new cluster`,
  minutes: 60,
  lacks: findMissingConda,
  run: async (stage) => {
    const options = { workers: 2, etcd: 'stacked' } as const;
    const cluster = await upgradeUnderLoad(stage, await deployForUpgrade(stage, v131, v134, options));
    // the new kubelet has restarted each member; a snapshot that a replayed version forces can drop a voter at the next start
    await stage.check('no etcd member has replayed the entry for version 3.5', async () => {
      for (const name of ['m1', 'm2', 'm3']) {
        const pattern = 'set cluster version from store.*|downgrade detected';
        const lines = await onNode(stage.lab, name, `grep -hoE '${pattern}' /var/log/pods/kube-system_etcd-*/etcd/*.log`);
        assert.match(lines, /"cluster-version":"3\.6"/, name);
        assert.doesNotMatch(lines, /downgrade/, name);
      }
    });
    await checkEqualsNewCluster(stage, cluster, options);
  },
};

export const upgradeStacked: Scenario = {
  name: 'upgrade-stacked',
  isCached: hasKits(v136, v137),
  shows: `${v136} to ${v137}, stacked etcd 3.6 to 3.7: an API server that cannot start is rolled back; a power cut; a rolling reboot`,
  minutes: 60,
  run: async (stage) => {
    const { lab, step } = stage;
    const broken = await step('build a bundle with a broken API server', () => upgradeBundle(stage, v136, v137, 'broken'));
    const cluster = await deployForUpgrade(stage, v136, v137, { workers: 2, etcd: 'stacked' });
    const { operator, path } = cluster;
    await underLoad(stage, cluster, 'an API server that cannot start is rolled back', async () => {
      const ended = await operator.operate(['upgrade', '-b', broken, ...monitored]).ended;
      const changed = changedSteps(ended).filter((id) => id.includes('control-plane/'));
      assert.deepEqual(
        [ended.status, changed.map((id) => id.split('/')[0])],
        [1, ['roll-back-control-plane']],
        describeExit(ended),
      );
      return ended;
    });
    const scheduler = `${layout.staticPods}/kube-scheduler.yaml`;
    const newImage = `image: registry.k8s.io/kube-scheduler:v${v137}`;
    await step('a manifest gets the new image in a comment', () => onNode(lab, 'm3', `echo '# ${newImage}' >>${scheduler}`));
    await checkReapplyIsNoOp(stage, operator);
    await step('a master loses power while it is upgraded', async () => {
      const { events } = await killAtChange(
        (onEvent) => operator.operate(['upgrade', '-b', path, '--discard-edits', ...monitored], { onEvent }),
        'upgrade-control-plane',
        3,
      );
      const host =
        events.flatMap((event) => (event.type === 'resource-changing' ? (/\/(m\d)@/.exec(event.step)?.[1] ?? []) : [])).at(-1) ??
        '';
      await off(lab, host);
      await on(lab, host);
    });
    await underLoad(stage, cluster, 'barque resume', () => expectSuccess(operator.operate(['resume']).ended));
    await stage.check('the manifest with the comment was upgraded', async () => {
      assert.equal((await onNode(lab, 'm3', `grep image: ${scheduler}`)).trim(), newImage);
    });
    await stage.check('each backup states the versions that ran', async () => {
      const backups = await listBackups({ dir: operator.workspace });
      const versions = backups.map(({ kubernetes = [], etcd }) => `${kubernetes.join()} ${etcd.version.slice(0, 3)}`);
      // the resumed upgrade makes another backup, while one master has the new API server
      assert.deepEqual([...new Set(versions)], [`${v136} 3.6`, `${v136},${v137} 3.6`, `${v137} 3.6`, `${v137} 3.7`]);
    });
    const now = await verifyUpgraded(stage, cluster);
    await rebootAll(stage, now, (run) => whileWriting(stage, now, 'barque reboot', run));
  },
};

async function rebootAll(
  stage: Stage,
  { nodes, operator }: Cluster,
  wrap: (run: () => Promise<BarqueResult>) => Promise<BarqueResult>,
  ...flags: string[]
) {
  const onAll = (command: string) => Promise.all(nodes.map(({ name }) => onNode(stage.lab, name, command)));
  const readBootIds = () => onAll('cat /proc/sys/kernel/random/boot_id');
  const before = await readBootIds();
  const { events } = await wrap(() =>
    expectSuccess(operator.operate(['reboot', '--run', 'echo patched >>/root/patched', ...flags]).ended),
  );
  const end = events.at(-1);
  for (const line of availabilityLines((end?.type === 'run-finished' && end.availability) || [], 'en'))
    stage.say(`        by Barque: ${line}`);
  await stage.check('every node ran the command once, and has booted', async () => {
    assert.deepEqual(
      (await readBootIds()).filter((id) => before.includes(id)),
      [],
    );
    assert.deepEqual(new Set(await onAll('cat /root/patched')), new Set(['patched\n']));
  });
}

export const upgradeEqualsNew: Scenario = {
  name: 'upgrade-equals-new',
  isCached: hasKits(previousVersion),
  shows:
    'one master with stacked etcd and a worker, upgraded to the default version: the same as a new cluster; cordon, drain, reboot and uncordon',
  minutes: 45,
  run: async (stage) => {
    const options = { masters: 1, workers: 1, etcd: 'stacked' } as const;
    const cluster = await deployForUpgrade(stage, previousVersion, defaultVersion, options);
    const { operator, path } = cluster;
    const kubectl = await kubectlOutside(stage, operator, defaultVersion);
    // with one worker the budget would block its drain
    await kubectl(['delete', 'pdb/shop']);
    await stage.step('barque upgrade', () => expectSuccess(operator.operate(['upgrade', '-b', path]).ended));
    const now = await verifyUpgraded(stage, cluster);
    const isCordoned = async () => (await kubectl(['get', 'node', 'w1'])).includes('SchedulingDisabled');
    await stage.check('a drained node stays cordoned across its reboot, until it is uncordoned', async () => {
      await expectSuccess(operator.operate(['node', 'drain', 'w1']).ended);
      await expectSuccess(operator.operate(['reboot', '--node', 'w1']).ended);
      assert.ok(await isCordoned());
      await expectSuccess(operator.operate(['node', 'uncordon', 'w1']).ended);
      assert.ok(!(await isCordoned()));
    });
    await checkEqualsNewCluster(stage, now, options);
  },
};
