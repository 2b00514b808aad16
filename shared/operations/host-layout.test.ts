import { describe, expect, test } from 'vitest';
import { barquePathsIn, foreignLayout } from '../../test/fixtures/foreign-layout.ts';
import { foundWith } from '../../test/fixtures/found-cluster.ts';
import { clusterUid, specOf } from '../../test/fixtures/site.ts';
import type { Backup } from '../cluster/backups/backup.ts';
import { leafGroups } from '../cluster/certificates/leaves.ts';
import type { SiteNode } from '../cluster/site.ts';
import type { HostLayout } from '../model/host-layout.ts';
import { barqueLayout } from '../model/layout.ts';
import { backUp } from './backup/back-up.ts';
import { defrag } from './defrag/defrag.ts';
import { drill } from './drill/drill.ts';
import { maintenance } from './node-maintenance/maintenance.ts';
import type { FoundCluster, Planner } from './operation.ts';
import { planWith, type Respond } from './queries.fixture.ts';
import { reboot } from './reboot/reboot.ts';
import { planRenewal, type RenewalStrategy } from './renew/renew.ts';
import { restore } from './restore/restore.ts';
import { shutDown } from './shutdown/shut-down.ts';
import { start } from './start/start.ts';

const [name, ordered] = ['20260131-093005', '20260131-103005'];

function clusterWith(topology: 'external' | 'stacked', layoutOf: (node: SiteNode) => HostLayout): FoundCluster {
  const found = foundWith(specOf({ topology, masters: 3, workers: 2 }));
  const nodes = found.nodes.map((node): SiteNode => {
    const layout = layoutOf(node);
    return { ...node, layout, facts: { ...node.facts, present: [...node.facts.present, layout.etcdutl] } };
  });
  const masters = nodes.filter(({ master }) => master);
  const backup: Backup = {
    ...{ schema: 'barque-backup/v1', name, cluster: clusterUid, kubeSystem: 'uid-1', host: 'm2', record: found.record },
    etcd: { version: '3.6.5', revision: '1100' },
    snapshot: { digest: `sha256:${'5'.repeat(64)}`, size: 20e6 },
  };
  const first = masters[0] ?? expect.unreachable();
  return { ...found, nodes, masters, workers: nodes.filter(({ master }) => !master), first, backups: [backup] };
}

/** A step or a query, by the host that runs it. */
type Work = readonly { readonly host: string; readonly what: unknown }[];

const respond: Respond = ({ argv }) => {
  if (argv[0] === 'test') return { status: argv.some((word) => word.endsWith('/etcdutl')) ? 0 : 1, output: '' };
  return { status: 0, output: argv.includes('json') ? '{"items":[]}' : '' };
};

const planned =
  <Request>(planner: Planner<Request>, request: Request) =>
  (cluster: FoundCluster): Work => {
    const { steps, cleanup = [] } = planWith(planner, cluster, request, respond);
    expect(steps).not.toEqual([]);
    return [
      ...(planner.queries?.(cluster, request) ?? []).map(({ host, argv }) => ({ host, what: argv })),
      ...[...steps, ...cleanup].map(({ node, resources }) => ({ host: node.name, what: resources })),
    ];
  };

const renewed =
  (strategy: RenewalStrategy) =>
  (cluster: FoundCluster): Work =>
    planRenewal(cluster, { groups: leafGroups, nodes: cluster.nodes.map((node) => node.name) }, strategy).steps.map(
      ({ host, resources }) => ({ host, what: resources }),
    );

const operations = Object.entries({
  backup: planned(backUp, { operation: 'back-up', name: ordered }),
  restore: planned(restore, { operation: 'restore', backup: name, ordered, cluster: 'demo' }),
  defrag: planned(defrag, { operation: 'defrag', ordered }),
  drain: planned(maintenance, { operation: 'node-maintenance', action: 'drain', nodes: ['w1', 'w2'] }),
  uncordon: planned(maintenance, { operation: 'node-maintenance', action: 'uncordon', nodes: ['w1'] }),
  reboot: planned(reboot, { operation: 'reboot', ordered, command: 'true' }),
  'rolling renewal': renewed('in-turns'),
  'renewal after expiry': renewed('together'),
  shutdown: planned(shutDown, { operation: 'shut-down', powerOff: true }),
  start: planned(start, { operation: 'start' }),
  drill: planned(drill, { operation: 'drill', ordered }),
});

describe.each(['external', 'stacked'] as const)('with %s etcd', (topology) => {
  test.each(operations)("%s names none of Barque's paths on hosts with another layout", (_, workOf) => {
    expect(barquePathsIn(workOf(clusterWith(topology, () => barqueLayout)))).not.toEqual([]);
    expect(barquePathsIn(workOf(clusterWith(topology, () => foreignLayout)))).toEqual([]);
  });

  test.each(operations)('%s uses the layout of the host that runs each command', (_, workOf) => {
    for (const host of ['m1', 'm2', 'w1']) {
      const work = workOf(clusterWith(topology, (node) => (node.name === host ? foreignLayout : barqueLayout)));
      expect(barquePathsIn(work.filter((one) => one.host === host))).toEqual([]);
    }
  });
});
