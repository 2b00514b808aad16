import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { labSpec, networks, onNode } from '../../lab.ts';
import { expectSuccess } from '../deploy.ts';
import type { Cluster } from '../verify-cluster.ts';
import { onStandardCluster, type SharingScenario } from '../shared-cluster.ts';
import type { Stage } from '../stage.ts';
import { until } from '../until.ts';
import { whileWriting } from '../while-writing.ts';
import { endpointSettings } from './kinds.ts';
import { findVipHolder } from './masters.ts';
import { cutPower } from './power-cut.ts';

export const endpoints: SharingScenario = {
  name: 'endpoints',
  shows:
    'the endpoint changes from Keepalived alone to HAProxy and NGINX while a client writes; the downtime after a power cut with each',
  minutes: 45,
  ...onStandardCluster('external', 'changed', async (stage, cluster) => {
    const { operator, nodes } = cluster;
    const kubeconfig = await readFile(operator.adminConf, 'utf8');
    await stage.check('another VRRP router with the same VRID and a higher priority does not move the VIP', () =>
      checkForeignVrrpIgnored(stage, cluster),
    );
    await cutPower(stage, cluster, 'keepalived', 'holder');
    for (const endpoint of ['haproxy', 'nginx', 'keepalived'] as const) {
      await operator.writeSpec(labSpec(nodes, { endpoint: endpointSettings(endpoint) }));
      await whileWriting(stage, cluster, `the endpoint becomes ${endpoint}`, () => expectSuccess(operator.run('apply')));
      await stage.step('only this load balancer listens on the VIP, and the kubeconfig is the same', async () => {
        const listeners = `ss --listening --tcp --numeric --processes src ${endpointSettings(endpoint).address ?? ''}`;
        const listens = async () => {
          const found = (await onNode(stage.lab, await findVipHolder(stage, cluster), listeners)).match(/(?<=")[a-z]+(?=")/g);
          return (assert.deepEqual([...new Set(found)], endpoint === 'keepalived' ? [] : [endpoint]), true);
        };
        await until('the listeners', 60, listens, stage.signal);
        assert.equal(await readFile(operator.adminConf, 'utf8'), kubeconfig);
      });
      if (endpoint !== 'keepalived')
        for (const victim of ['behind', 'holder'] as const) await cutPower(stage, cluster, endpoint, victim);
    }
  }),
};

/** Another VRRP router with the same VRID. It uses multicast, as most routers and guides do. */
const foreignVrrpConfig = `global_defs {
  vrrp_version 3
}
vrrp_instance other {
  interface eth0
  virtual_router_id 51
  priority 250
  advert_int 0.2
  virtual_ipaddress {
    ${networks[0]}.99
  }
}
`;

/** The masters use unicast VRRP, so they and a multicast router ignore each other, and Barque needs no free VRID. */
async function checkForeignVrrpIgnored(stage: Stage, cluster: Cluster): Promise<void> {
  const { lab, signal } = stage;
  const holder = await findVipHolder(stage, cluster);
  await onNode(lab, 'w1', 'cat >/etc/keepalived/keepalived.conf && systemctl start keepalived', { input: foreignVrrpConfig });
  try {
    await until("the neighbour's address", 30, () => onNode(lab, 'w1', `ip -o address | grep -F ${networks[0]}.99/`), signal);
    // fifteen of its adverts
    await sleep(3000, undefined, { signal });
    assert.equal(await findVipHolder(stage, cluster), holder);
    assert.doesNotMatch(
      await onNode(lab, holder, 'cat /var/log/pods/kube-system_keepalived-*/keepalived/*.log'),
      /10\.77\.0\.21/,
    );
  } finally {
    await onNode(lab, 'w1', 'systemctl stop keepalived');
  }
}
