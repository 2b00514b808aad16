import { archOf, imagesResource } from '../../bundle/resources.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import { etcdBalancer, etcdBalancerFiles, etcdBalancerImage } from '../../components/etcd-balancer/balancer.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { returnToService } from '../../plan/steps/node-lifecycle.ts';
import { bundle as bundleCheck } from '../../preflight/bundle.ts';
import { problem } from '../../problems/problem.ts';
import { etcdFilesOn } from '../../spec/etcd-files.ts';
import { isControlPlane, wantsMember } from '../../spec/roles.ts';
import { memberName } from '../../templates/etcd.ts';
import { noProxyDropIn } from '../../templates/no-proxy.ts';
import type { ObservedCluster, Planner } from '../operation.ts';
import { roleRank, hostsOf } from '../planner/cluster-hosts.ts';
import { stepIds } from '../planner/components.ts';
import { etcdBalancerResources } from '../planner/etcd-balancer.ts';
import { etcdClientPki } from '../planner/etcd.ts';
import { planMonitoring, servicesQuery } from '../planner/monitoring.ts';
import { healthCheck, staticPods } from '../planner/restart.ts';
import { apiOutageWarnings, rollingUpdate } from '../planner/rolling-update.ts';
import { removeScheduledBackup } from '../planner/scheduled-backup.ts';
import { remainingSite, updateRemainingNodes } from '../remaining-nodes.ts';
import { healthChecksAfter } from '../planner/health-checks-after.ts';
import { previousDataPath } from '../restore/new-member.ts';
import { isServing } from '../../cluster/state.ts';
import type { MoveEtcdRequest } from './request.ts';
import * as steps from './steps.ts';

/**
 * Ends a move of etcd to other hosts, which an apply has begun by adding their members. One master at a time, the member is removed
 * and a load balancer takes its port, so no API server needs other settings.
 */
export const moveEtcd: Planner<MoveEtcdRequest> = {
  toleratesClusterState: () => true,
  queries: (cluster) => [servicesQuery(cluster)],
  plan: (cluster, request, resultOf) => {
    const { spec, bundle, observed } = cluster;
    const memberOf = ({ name }: SiteNode) => observed.hosts.find(({ host }) => host === name)?.etcd;
    // the record still lists those that an interrupted run has taken out
    const leaving = cluster.masters.filter((node) => node.identity?.etcd === true && !wantsMember(spec, node));
    const staying = cluster.nodes.filter((node) => wantsMember(spec, node));
    const remaining = remainingSite(withoutMembers(cluster, leaving), () => true);
    if (bundle === undefined || remaining === undefined) throw new Error('cannot move etcd without a bundle and a master');
    const site = { ...remaining, bundle };
    const unavailable = [...cluster.unreachable.filter(isControlPlane), ...staying.filter((node) => !isServing(memberOf(node)))];
    const refused = [
      ...unavailable.map(({ name: host }) => problem('node.unavailable', {}, { host })),
      ...(leaving.length + unavailable.length === 0 ? [problem('etcd.nothing-to-move', {})] : []),
      ...bundleCheck.run(site).map((finding) => finding.problem),
    ];
    const [asked] = staying;
    if (refused.length > 0 || asked === undefined)
      return { refused, warnings: [], steps: [], recordOnSuccess: (record) => record };

    const runsMember = (name: string): boolean => leaving.some((node) => node.name === name && isServing(memberOf(node)));
    // a master that an interruption has left without etcd comes first, because the others wait for its API server
    const rank = (node: SiteNode): number =>
      runsMember(node.name) ? 2 + roleRank(hostsOf(cluster), node) : Number(hasBalancer(node));
    const inOrder = site.masters
      .filter(({ name }) => leaving.some((node) => node.name === name))
      .sort((a, b) => rank(a) - rank(b));
    const update = {
      phase: 'etcd',
      kind: steps.retireMember,
      returnStep: returnToService,
      needs: [],
      risk: 'irreversible',
    } as const;
    const retirements = rollingUpdate(site, inOrder, update, (node) => ({
      releasesVip: runsMember(node.name),
      before: { kind: steps.importBalancer, resources: [imagesResource(bundle, archOf(node), [etcdBalancerImage])] },
      changes: [
        ...(runsMember(node.name) ? [healthCheck({ name: 'etcd-follower', pki: etcdClientPki(spec, node.layout) }, 60)] : []),
        ...retireMember(site, node, asked, request),
      ],
    }));
    const kept = [...new Set(inOrder.map((node) => previousDataPath(node, request.requestedAt)))].join(', ');
    const updates = updateRemainingNodes(site, true, stepIds(retirements.slice(-1)));
    return {
      refused,
      warnings: apiOutageWarnings(site),
      steps: [...retirements, ...updates, ...healthChecksAfter(site, updates)],
      monitoring: planMonitoring(cluster, {}, resultOf).monitoring,
      notes: () => [
        {
          en: `The masters’ old etcd data is kept in ${kept} until you delete it.`,
          zh: `master 上原有的 etcd 数据保留在 ${kept}，需要时请自行删除。`,
        },
      ],
      recordOnSuccess: (record) => ({
        ...record,
        nodes: record.nodes.map((node) => (leaving.some(({ name }) => name === node.name) ? { ...node, etcd: false } : node)),
      }),
    };
  },
};

const hasBalancer = ({ facts }: SiteNode): boolean => facts.present.includes(etcdBalancerFiles.pod);

/** The cluster as it will be. */
function withoutMembers(cluster: ObservedCluster, leaving: readonly SiteNode[]): ObservedCluster {
  const nodes = cluster.nodes.map((node) => (leaving.includes(node) ? { ...node, etcd: false } : node));
  const first = nodes[cluster.nodes.indexOf(cluster.first)] ?? cluster.first;
  return { ...cluster, nodes, masters: nodes.filter(({ master }) => master), first };
}

/** The member leaves etcd's list before it stops: a stopped one would still count towards the quorum. */
function retireMember(site: Site, node: SiteNode, asked: SiteNode, { requestedAt }: MoveEtcdRequest): Resource[] {
  const { etcdUnit } = node.layout;
  const pki = { ...etcdClientPki(site.spec, node.layout), endpoint: `https://${asked.nodeAddress}:2379` };
  const { server, peer, environment } = etcdFilesOn(site.spec, node.layout);
  const files = [server.certificate, server.key, peer.certificate, peer.key, environment, noProxyDropIn(etcdUnit).path];
  return [
    { kind: 'etcd-member', member: memberName(node), wanted: 'absent', pki, timeoutSeconds: 120 },
    { kind: 'stopped', unit: etcdUnit },
    // without its data the unit does not start, so after a reboot the port is free too
    { kind: 'moved-path', from: `${node.storage.etcd}/member`, to: previousDataPath(node, requestedAt) },
    ...etcdBalancerResources(site, node),
    staticPods(node, [{ component: etcdBalancer.name, watch: [etcdBalancerFiles.pod] }]),
    { kind: 'no-service', unit: etcdUnit },
    ...removeScheduledBackup,
    ...[...files, node.layout.etcd].map((path) => ({ kind: 'absent', path }) as const),
  ];
}
