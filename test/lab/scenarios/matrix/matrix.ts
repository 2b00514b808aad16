import { hasKits } from '../../kit/kit.ts';
import { down, labSpec } from '../../lab.ts';
import { checkReapplyIsNoOp, prepareLab, expectSuccess } from '../deploy.ts';
import { endpointSettings, withBalancer } from '../endpoints/kinds.ts';
import { enableFirewall } from '../firewall/enable.ts';
import { checkHealthy } from '../health/status.ts';
import { withOwnNetwork } from '../own-network.ts';
import { verifyClusterExternally } from '../verify-cluster.ts';
import type { Scenario, Stage } from '../stage.ts';
import { type Cell, cells, endpoints, cellName } from './cells.ts';

/** Pairwise coverage of the spec's settings, in sixteen clusters: four for each endpoint. */
export const matrix: readonly Scenario[] = endpoints.map((endpoint) => ({
  name: `matrix-${endpoint}`,
  shows: 'four of sixteen clusters in which each endpoint, pod network, firewall, etcd, version and NIC meets each other one',
  minutes: 60,
  parts: cells
    .filter((cell) => cell.endpoint === endpoint)
    .map((cell) => ({
      name: `matrix-${endpoint}/${cell.firewall}`,
      shows: cellName(cell),
      minutes: 20,
      expectedSeconds: 145,
      isCached: hasKits(cell.version),
      run: (stage) => deployCell(stage, cell),
    })),
  run: async (stage) => {
    const pattern = new RegExp(process.env['BARQUE_LAB_CASES'] ?? '');
    const chosen = cells.filter((one) => one.endpoint === endpoint && pattern.test(cellName(one)));
    if (chosen.length === 0) throw new Error(`no cluster matches BARQUE_LAB_CASES=${pattern.source}`);
    for (const cell of chosen) {
      await down(stage.lab);
      await stage.check(cellName(cell), () => deployCell(stage, cell));
    }
  },
}));

async function deployCell(stage: Stage, cell: Cell): Promise<void> {
  const { etcd, version, card: nic, firewall, network } = cell;
  const endpoint = endpointSettings(cell.endpoint, nic);
  const cluster = await prepareLab(stage, { etcd, version, card: nic, endpoint });
  const { nodes } = cluster;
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
