import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { labSpec } from '../../lab.ts';
import { deploy, prepare, succeeded } from '../deploy.ts';
import { settingsOf, withBalancer, withHaproxy } from '../endpoints/kinds.ts';
import type { Scenario } from '../stage.ts';
import { healsAlone, losesHosts } from './interrupted.ts';
import { passesBesideClient } from './measured.ts';
import { failsWith, findsDefects } from './not-available.ts';

/** Where the reports of the drills stay. */
const reports = join(import.meta.dirname, '../../../../coverage/lab-drill');

const vip: Scenario = {
  name: 'drill',
  shows: 'the failover drill beside an independent client, with Keepalived alone, HAProxy and NGINX',
  minutes: 60,
  run: async (stage) => {
    const cluster = await deploy(stage);
    const { operator, nodes } = cluster;
    await passesBesideClient(stage, cluster, 'keepalived');
    for (const endpoint of ['haproxy', 'nginx'] as const) {
      await operator.writeSpec(labSpec(nodes, { endpoint: settingsOf(endpoint) }));
      await stage.step(`the endpoint becomes ${endpoint}`, () => succeeded(operator.run('apply')));
      await passesBesideClient(stage, cluster, endpoint);
    }
    await cp(join(operator.workspace, 'exports'), reports, { recursive: true, filter: (path) => /exports$|drill/.test(path) });
  },
};

const defects: Scenario = {
  name: 'drill-defects',
  shows: 'four clusters that look healthy and are not highly available: the drill names each cause',
  minutes: 20,
  run: async (stage) => findsDefects(stage, await deploy(stage)),
};

const killed: Scenario = {
  name: 'drill-killed',
  shows:
    'stacked etcd and HAProxy: Barque is killed during each fault, and the cluster heals alone; a cancel; a reboot and a power cut',
  minutes: 40,
  run: async (stage) => {
    const cluster = await deploy(stage, { etcd: 'stacked', endpoint: settingsOf('haproxy') });
    await healsAlone(stage, cluster);
    await losesHosts(stage, cluster);
  },
};

const nodeLocal: Scenario = {
  name: 'drill-node-local',
  shows: 'the drill with a load balancer on each worker',
  minutes: 20,
  run: async (stage) => passesBesideClient(stage, await deploy(stage, { endpoint: settingsOf('node-local') }), 'node-local'),
};

const external: Scenario = {
  name: 'drill-external',
  shows: "the drill with the customer's load balancer: it fails without health checks, and passes with Debian's HAProxy",
  minutes: 25,
  run: async (stage) => {
    const cluster = await prepare(stage, { endpoint: settingsOf('external') });
    await withBalancer(stage, 'external', cluster, async () => {
      await stage.step('apply', () => succeeded(cluster.operator.run('apply')));
      await stage.check('a load balancer without health checks', () =>
        failsWith(stage, cluster, ['--fault', 'etcd-member'], 'drill.no-health-check'),
      );
    });
    await withHaproxy(stage, cluster, () => passesBesideClient(stage, cluster, 'external'));
  },
};

export const drills: readonly Scenario[] = [vip, defects, killed, nodeLocal, external];
