import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { deploy, prepareLab, expectSuccess } from '../deploy.ts';
import { type Endpoint, endpointSettings, withBalancer, withHaproxy } from '../endpoints/kinds.ts';
import { checkHealthy } from '../health/status.ts';
import type { Cluster } from '../verify-cluster.ts';
import { onStandardCluster, type SharingScenario } from '../shared-cluster.ts';
import type { Scenario, Stage } from '../stage.ts';
import { checkRecoveryAfterKill, checkRebootAndPowerCut } from './interrupted.ts';
import { checkDrillAgainstClient } from './measured.ts';
import { assertDrillFails, checkDrillFindsDefects } from './defects.ts';

/** The directory for the drills' reports. */
const reports = join(import.meta.dirname, '../../../../coverage/lab-drill');

async function checkDrillPasses(stage: Stage, cluster: Cluster, endpoint: Endpoint): Promise<void> {
  await checkHealthy(stage, cluster, endpoint);
  await checkDrillAgainstClient(stage, cluster, endpoint);
  const exportsDirectory = join(cluster.operator.workspace, 'exports');
  await cp(exportsDirectory, reports, { recursive: true, filter: (path) => /exports$|drill/.test(path) });
}

const passes = 'the failover drill passes, and an independent client sees the same downtimes';

const withKeepalived: SharingScenario = {
  name: 'drill/keepalived',
  shows: `${passes}: Keepalived alone`,
  minutes: 20,
  expectedSeconds: 230,
  ...onStandardCluster('external', 'healthy', (stage, cluster) => checkDrillPasses(stage, cluster, 'keepalived')),
};

const withBalancers = (['haproxy', 'nginx'] as const).map((endpoint): Scenario => ({
  name: `drill/${endpoint}`,
  shows: `${passes}: Keepalived and ${endpoint}`,
  minutes: 20,
  expectedSeconds: 270,
  run: async (stage) => checkDrillPasses(stage, await deploy(stage, { endpoint: endpointSettings(endpoint) }), endpoint),
}));

export const drillDefects: SharingScenario = {
  name: 'drill-defects',
  shows: 'four clusters that look healthy and are not highly available: the drill names each cause',
  minutes: 20,
  ...onStandardCluster('external', 'changed', checkDrillFindsDefects),
};

export const drillKilled: Scenario = {
  name: 'drill-killed',
  shows:
    'stacked etcd and HAProxy: Barque is killed during each fault, and the cluster recovers by itself; a cancel; a reboot and a power cut',
  minutes: 40,
  run: async (stage) => {
    const cluster = await deploy(stage, { etcd: 'stacked', endpoint: endpointSettings('haproxy') });
    await checkRecoveryAfterKill(stage, cluster);
    await checkRebootAndPowerCut(stage, cluster);
  },
};

const nodeLocal: Scenario = {
  name: 'drill-node-local',
  shows: 'the drill with a load balancer on each worker',
  minutes: 20,
  run: async (stage) =>
    checkDrillAgainstClient(stage, await deploy(stage, { endpoint: endpointSettings('node-local') }), 'node-local'),
};

const external: Scenario = {
  name: 'drill-external',
  shows: "the drill with the customer's load balancer: it fails without health checks, and passes with Debian's HAProxy",
  minutes: 25,
  run: async (stage) => {
    const cluster = await prepareLab(stage, { endpoint: endpointSettings('external') });
    await withBalancer(stage, 'external', cluster, async () => {
      await stage.step('apply', () => expectSuccess(cluster.operator.run('apply')));
      await stage.check('the drill reports a load balancer without health checks', () =>
        assertDrillFails(stage, cluster, ['--fault', 'etcd-member'], 'drill.no-health-check'),
      );
    });
    await withHaproxy(stage, cluster, async () => {
      // the nodes first have to connect to the new load balancer
      await checkHealthy(stage, cluster, 'external', 120);
      await checkDrillAgainstClient(stage, cluster, 'external');
    });
  },
};

/** The whole drill, with each kind of endpoint. */
export const drills: readonly SharingScenario[] = [withKeepalived, ...withBalancers, nodeLocal, external];
