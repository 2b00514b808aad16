import assert from 'node:assert/strict';
import { copyFile } from 'node:fs/promises';
import { join } from 'node:path';
import { autoRenewal } from '../../../../shared/templates/auto-renewal.ts';
import { scheduledBackups } from '../../../../shared/templates/scheduled-backup.ts';
import { findMissingConda, hasKits } from '../../kit/kit.ts';
import { condaForgePath } from '../../kit/recipes.ts';
import { onNode } from '../../lab.ts';
import { checkPublished } from '../ca-change.ts';
import { expectSuccess } from '../deploy.ts';
import { checkHealthy } from '../health/status.ts';
import { type Kubectl, kubectlOutside } from '../kubectl.ts';
import { relocate, toNewNetwork } from '../move.ts';
import { findMissingCommit, releases } from '../releases.ts';
import type { Scenario, Stage } from '../stage.ts';
import { until } from '../until.ts';
import { deployForUpgrade, type Upgradable } from '../upgrade/upgrade.ts';
import { type Cluster, verifyClusterExternally } from '../verify-cluster.ts';
import { whileWriting } from '../while-writing.ts';
import { assertKubeletEdited, checkConverges, checkRepairs, editKubelet } from './checks.ts';

const [, , from, to] = condaForgePath;

/** The release installs scripts for these, which must keep working with new addresses, CAs and versions. */
const timers = { certificates: { autoRenew: true }, backup: { interval: '24h', retention: 2 } } as const;

/** None of them is preceded by an apply, so each meets what the release has written. */
async function operate(stage: Stage, deployed: Upgradable): Promise<Cluster> {
  const { operator, path } = deployed;
  const checkStatus = (cluster: Cluster, when: string) => checkHealthy(stage, cluster, when, 120, { isOfEarlierRelease: true });
  await checkStatus(deployed, 'as deployed');
  await whileWriting(stage, deployed, 'barque upgrade', () => expectSuccess(operator.operate(['upgrade', '-b', path]).ended));
  const upgraded: Cluster = { ...deployed, version: to, isUpgraded: true, operator: operator.with({ bundle: path }) };
  await checkStatus(upgraded, 'after the upgrade');
  for (const phase of ['trust', 'switch', 'drop'])
    await stage.step(`rotate-ca ${phase}`, () => expectSuccess(operator.operate(['certs', 'rotate-ca', phase]).ended));
  await checkPublished(stage, upgraded);
  await checkStatus(upgraded, 'after the CA rotation');
  const moved = await relocate(stage, upgraded);
  await stage.step('barque move', () => expectSuccess(operator.operate(toNewNetwork).ended));
  await checkStatus(moved, 'after the move');
  await checkRepairs(stage, moved);
  await checkStatus(moved, 'after the repair');
  return moved;
}

/** Without the objects of the pod network's test: a run does not wait until their namespace is deleted. */
async function readIdentities(kubectl: Kubectl): Promise<string[]> {
  const columns = 'custom-columns=NAMESPACE:.metadata.namespace,KIND:.kind,NAME:.metadata.name,UID:.metadata.uid';
  const table = await kubectl(['get', 'nodes,deployments,services', '-A', '--no-headers', '-o', columns]);
  const rows = table.trim().split('\n');
  return rows.filter((row) => !row.startsWith('barque-proof')).map((row) => row.replaceAll(/ +/g, ' '));
}

export const newestRelease: Scenario = {
  name: 'released/newest',
  shows: 'a cluster of 0.5.0 with external etcd is upgraded, gets new CAs and addresses, is repaired, and only then converged',
  minutes: 60,
  expectedSeconds: 1200,
  isCached: hasKits(from, to),
  lacks: async () => (await findMissingCommit(releases.fifth)) ?? findMissingConda(),
  run: async (stage) => {
    const deployed = await deployForUpgrade(stage, from, to, { workers: 2 }, releases.fifth, timers);
    const kubectl = await kubectlOutside(stage, deployed.operator, from);
    const before = await readIdentities(kubectl);
    const cluster = await operate(stage, deployed);
    await stage.check('it is the same cluster, and its service runs', async () => {
      assert.deepEqual(await readIdentities(kubectl), before);
      await until('the service', 60, () => kubectl(['rollout', 'status', 'deployment/shop', '--timeout=5s']), stage.signal);
    });
    await stage.check('the services of both timers succeed, and their snapshot is fetched', async () => {
      for (const master of ['m1', 'm2', 'm3'])
        await onNode(stage.lab, master, `systemctl start ${autoRenewal.service} ${scheduledBackups.service}`);
      await expectSuccess(cluster.operator.operate(['backup', '--fetch']).ended);
    });
    await verifyClusterExternally(stage, cluster);
    await copyFile(join(cluster.operator.workspace, 'cluster.yaml'), cluster.operator.specFile);
    await stage.step('a kubelet is edited by hand', () => editKubelet(stage));
    await checkConverges(stage, cluster);
    await stage.check('the kubelet has kept its edit', () => assertKubeletEdited(stage));
  },
};
