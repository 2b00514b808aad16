import { labSpec } from '../lab.ts';
import { checkReapplyIsNoOp, prepareLab, expectSuccess } from './deploy.ts';
import { type Endpoint, endpointSettings, withBalancer } from './endpoints/kinds.ts';
import { enableFirewall, type Firewall } from './firewall/enable.ts';
import { checkHealthy } from './health/status.ts';
import { withOwnNetwork } from './own-network.ts';
import { verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario, Stage } from './stage.ts';

/** The settings of one cluster. */
interface Cell {
  readonly endpoint: Endpoint;
  readonly firewall: Firewall;
  readonly network: 'vxlan' | 'host-gw' | 'manifest';
  /** The NIC of the cluster. */
  readonly card: 1 | 2;
}

/** Each value once. Nearly all other scenarios have Keepalived alone, VXLAN, external etcd and the first NIC. */
const cells: readonly Cell[] = [
  { endpoint: 'haproxy', firewall: 'firewalld', network: 'manifest', card: 2 },
  { endpoint: 'nginx', firewall: 'nftables', network: 'vxlan', card: 1 },
  { endpoint: 'node-local', firewall: 'iptables', network: 'host-gw', card: 1 },
  { endpoint: 'external', firewall: 'ufw', network: 'vxlan', card: 2 },
];

const cellName = ({ endpoint, firewall, network, card: nic }: Cell): string =>
  `${endpoint}, ${firewall}, ${network}, stacked etcd, card ${nic}`;

export const matrix: readonly Scenario[] = cells.map((cell) => ({
  name: `matrix-${cell.endpoint}/${cell.firewall}`,
  shows: cellName(cell),
  minutes: 20,
  run: (stage) => deployCell(stage, cell),
}));

async function deployCell(stage: Stage, cell: Cell): Promise<void> {
  const etcd = 'stacked';
  const { card: nic, firewall, network } = cell;
  const endpoint = endpointSettings(cell.endpoint, nic);
  const cluster = await prepareLab(stage, { etcd, card: nic, endpoint });
  const { nodes, version } = cluster;
  const spec = labSpec(nodes, { etcd, kubernetes: version, card: nic, endpoint });
  await stage.step(`each node enables ${firewall}`, () =>
    Promise.all(nodes.map((node) => enableFirewall(stage, node, firewall))),
  );
  await withBalancer(stage, cell.endpoint, cluster, async () => {
    const operator = network === 'manifest' ? await withOwnNetwork(stage, cluster, spec) : cluster.operator;
    if (network === 'host-gw')
      await operator.writeSpec({ ...spec, network: { plugin: { kind: 'flannel', backend: 'host-gw' } } });
    const { seconds } = await stage.step('apply', () => expectSuccess(operator.run('apply')));
    stage.say(`        ${cellName(cell)}: deployed in ${seconds.toFixed(0)} s`);
    await verifyClusterExternally(stage, { ...cluster, operator });
    await checkHealthy(stage, { ...cluster, operator }, cellName(cell));
    await checkReapplyIsNoOp(stage, operator);
  });
}
