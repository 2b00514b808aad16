import type { Leaf } from '../../../cluster/certificates/leaves.ts';
import { controlPlanePods } from '../../../cluster/control-plane-versions.ts';
import type { Site, SiteNode } from '../../../cluster/site.ts';
import { answeringMasters, isServing } from '../../../cluster/state.ts';
import { manifestPath } from '../../../model/host-layout.ts';
import { barqueFiles } from '../../../model/layout.ts';
import { healthCheckHosts } from '../../../plan/resources/health-check.ts';
import type { Resource } from '../../../plan/resources/resource.ts';
import { stepId } from '../../../plan/step-draft.ts';
import type { StepKind } from '../../../plan/step-kind.ts';
import * as lifecycle from '../../../plan/steps/node-lifecycle.ts';
import { problem, type Problem } from '../../../problems/problem.ts';
import { memberName } from '../../../templates/etcd.ts';
import type { ObservedCluster, Planner } from '../../operation.ts';
import { stepIds } from '../../planner/components.ts';
import { checkDrain, drainPolicy, drainQueries, listKubeNodes } from '../../planner/drain.ts';
import { etcdClientPki, etcdService } from '../../planner/etcd.ts';
import { nodeFirewallResources } from '../../planner/firewall.ts';
import { healthChecksAfter } from '../../planner/health-checks-after.ts';
import { etcdQuorum, healthCheck, staticPods } from '../../planner/restart.ts';
import { type NodeUpdate, rollingUpdate, uncordonAfterFailedDrain, isControlPlaneServing } from '../../planner/rolling-update.ts';
import type { StepDraft } from '../../planner/step.ts';
import { systemAddresses } from '../../planner/system-addresses.ts';
import type { HostQuery } from '../../queries.ts';
import { listStepsMissedByUnreachableNodes } from '../../remaining-nodes.ts';
import { kubeletService, nodeFileQueries, planOwnFiles, readdressFiles } from '../node-files.ts';
import { checkIdentities, checkNewNetwork } from '../preflight.ts';
import { withCurrentIpv6 } from '../../../cluster/dual-stack.ts';
import { changesNodeAddress, recordWithIpv6, recordWithTargets, withTargets } from '../targets.ts';
import { describeChanges, listChangedLeaves, refusedPlan, type RollingPlan, siteWith, withPendingMove } from './plan.ts';
import type { MoveNodesRequest } from './request.ts';
import { nodeSteps } from './steps.ts';
import { isControlPlane } from '../../../spec/roles.ts';

/** Written once a node is stopped and has its new files. A resumed run does not stop such a node again. */
const marker = `${barqueFiles.move}/files`;
const markerQuery = ({ name }: SiteNode): HostQuery => ({ host: name, argv: ['cat', marker] });

const isMoving = ({ hosts }: MoveNodesRequest, { name }: { readonly name: string }): boolean =>
  hosts.some((host) => host.name === name && changesNodeAddress(host));

/** A node that moves, and its state when the run is planned. */
interface MovingNode {
  /** With its new address. */
  readonly node: SiteNode;
  readonly oldAddress: string;
  /** Whether the host has both addresses. Its connections may then come from either. */
  readonly hasOldAddress: boolean;
  readonly isRewritten: boolean;
  /** Whether it still works at its old address, so that it can be drained and can hand over the VIP and etcd's leadership. */
  readonly isInService: boolean;
}

/** Moves nodes while the cluster runs. The Node objects stay, and with them the pod CIDRs and the local volumes. */
export const moveNodes: Planner<MoveNodesRequest, RollingPlan> = {
  toleratesClusterState: () => true,
  queries: (cluster, request) => {
    const moving = cluster.nodes.filter((node) => isMoving(request, node));
    return [
      ...cluster.nodes.flatMap((node) => (isControlPlane(node) || moving.includes(node) ? nodeFileQueries(cluster, node) : [])),
      ...cluster.workers.flatMap((node) => nodeFileQueries(cluster, node).filter(({ argv }) => argv[0] === 'ls')),
      ...moving.map(markerQuery),
      ...drainQueries(cluster.first, moving),
    ];
  },
  plan: (cluster, request, answerTo) => {
    const targets = {
      hosts: request.hosts,
      endpoint: { from: cluster.spec.endpoint.address, to: cluster.spec.endpoint.address },
    };
    // a host that has moved may have another IPv6 address too
    const movingFacts = new Map(cluster.nodes.filter((node) => isMoving(request, node)).map(({ name, facts }) => [name, facts]));
    const spec = withCurrentIpv6(withTargets(cluster.spec, targets), movingFacts);
    const record = recordWithIpv6(recordWithTargets(cluster.record, targets), spec);
    const first = answeringMasters(cluster.observed).find((name) => !isMoving(request, { name })) ?? cluster.first.name;
    const site = siteWith(cluster, spec, record, first);
    // the master comes first: the others keep its old address as a VRRP peer until it has stopped
    const nodes = site.nodes
      .filter((node) => isMoving(request, node))
      .sort((a, b) => Number(isControlPlane(b)) - Number(isControlPlane(a)));
    const movesMaster = nodes.some(isControlPlane);
    const network = checkNewNetwork(site, { isRunning: true });
    const obstacles = [...checkIdentities(site), ...network.refused, ...checkPeers(cluster, request)];
    if (obstacles.length > 0) return refusedPlan(site, obstacles);

    const moving = nodes.map((node) => inspectNode(cluster, request, node, answerTo(markerQuery(node)).output));
    const edits = new Map(nodes.map((node) => [node, readdressFiles(site, node, answerTo)]));
    const drain = drainPolicy(cluster.record.nodes.length, request);
    const drained = moving.flatMap(({ node, isInService }) => (isInService ? [node] : []));
    const drainFindings =
      drain && drained.length > 0
        ? checkDrain(cluster.first, drained, answerTo, { ...request, now: cluster.observed.at })
        : { refused: [], warnings: [] };
    const refused = [...[...edits.values()].flatMap((one) => one.refused), ...drainFindings.refused];
    if (refused.length > 0) return refusedPlan(site, refused);

    const withBothAddresses = moving.filter(({ hasOldAddress }) => hasOldAddress);
    const leaves = listNewLeaves(site, moving);
    const formerPeers = withBothAddresses.map(({ node, oldAddress }) => ({ ...node, nodeAddress: oldAddress }));
    const ownFiles = planOwnFiles(site, record.left ?? [], answerTo, (node) =>
      nodeFirewallResources({ ...site, unreachable: [...site.unreachable, ...formerPeers] }, node),
    );
    const update = { phase: 'maintenance', kind: nodeSteps.stop, returnStep: lifecycle.returnToService, needs: [] } as const;
    const outline = rollingUpdate(site, nodes, { ...update, ...(drain && { drain }) }, (node) =>
      planStop(
        site,
        request,
        moving.find((one) => one.node === node),
      ),
    );
    const lists = site.nodes
      .filter((node) => !nodes.includes(node))
      .map((node): StepDraft => ({
        phase: 'maintenance',
        kind: lifecycle.updateNodeLists,
        node,
        needs: nodes.slice(0, 1).map((one) => stepId(nodeSteps.stop, one)),
        resources: movesMaster ? [...ownFiles.settings(node), ...ownFiles.nodeLists(node)] : ownFiles.nodeLists(node),
      }));
    const moves = moving.flatMap((one) => {
      const files = [...(edits.get(one.node)?.files ?? []), ...ownFiles.all(one.node, leaves)];
      return planRestart(site, request, one, files, lists);
    });
    const steps = [
      ...outline.map((step) =>
        step.kind === lifecycle.returnToService
          ? { ...step, needs: [stepId(lifecycle.awaitSystemPods, step.target ?? step.node)] }
          : step,
      ),
      ...lists,
      ...moves,
    ];
    const followUps = withBothAddresses.map(({ node, oldAddress: address }) =>
      problem('move.remove-old-address', { address, role: isControlPlane(node) ? 'master' : 'worker' }, { host: node.name }),
    );
    const unfinished = withBothAddresses.flatMap(({ node }) => (isControlPlane(node) ? [node] : []));
    const missed = listStepsMissedByUnreachableNodes(site, movesMaster);
    return {
      site,
      leaves,
      followUps,
      refused,
      warnings: [
        ...network.warnings.filter(({ code }) => movesMaster || code !== 'move.balancer'),
        ...drainFindings.warnings,
        ...followUps,
      ],
      notes: () => describeChanges(request),
      steps: [...steps, ...healthChecksAfter(site, steps)],
      cleanup: uncordonAfterFailedDrain(outline),
      backup: moving.some(({ node, isRewritten }) => isControlPlane(node) && !isRewritten) ? 'if-possible' : 'none',
      recordAtStart: () => withPendingMove({ ...record, left: [...new Set([...(record.left ?? []), ...missed])] }, nodes, nodes),
      recordOnSuccess: (current) => withPendingMove(current, nodes, unfinished),
    };
  },
};

/**
 * The other hosts of a moving node's roles keep the quorum or the endpoint, and each must learn the new address. One with only
 * the other role may be lost: its removal needs the moving node back.
 */
function checkPeers({ record, observed }: ObservedCluster, request: MoveNodesRequest): Problem[] {
  const moving = record.nodes.filter((node) => isMoving(request, node));
  return record.nodes
    .filter((node) => moving.some(({ master, etcd }) => (master && node.master) || (etcd && node.etcd)))
    .filter((node) => !isMoving(request, node) && !isControlPlaneServing(observed, node))
    .map(({ name: host }) => problem('move.node-unavailable', { needs: 'masters' }, { host }));
}

const markerText = ({ requestedAt }: MoveNodesRequest, { nodeAddress }: SiteNode): string => `${requestedAt} ${nodeAddress}\n`;
const markerFile = (request: MoveNodesRequest, node: SiteNode): Resource => ({
  kind: 'file',
  path: marker,
  mode: 0o600,
  content: markerText(request, node),
});

function inspectNode(cluster: ObservedCluster, request: MoveNodesRequest, node: SiteNode, markerOutput: string): MovingNode {
  const oldAddress = request.hosts.find(({ name }) => name === node.name)?.from.nodeAddress ?? '';
  const hasOldAddress = node.facts.cards.some(({ addresses }) => addresses.some(({ address }) => address === oldAddress));
  const isRewritten = markerOutput === markerText(request, node);
  const isUp = node.etcd
    ? cluster.observed.hosts.some(({ host, etcd }) => host === node.name && isServing(etcd))
    : listKubeNodes(cluster).some(({ name, ready }) => name === node.hostname && ready);
  return { node, oldAddress, hasOldAddress, isRewritten, isInService: hasOldAddress && isUp && !isRewritten };
}

/** The certificates of the moving nodes that name an address. etcd checks a peer's source address against its certificate. */
function listNewLeaves(site: Site, moving: readonly MovingNode[]): Leaf[] {
  const { spec } = site;
  const nodes = site.nodes.map((node) => ({
    ...node,
    nodeAddress: moving.find((one) => one.node === node)?.oldAddress ?? node.nodeAddress,
  }));
  const sourceAddresses = moving.flatMap(({ node, oldAddress, hasOldAddress }) =>
    node.etcd && hasOldAddress ? [oldAddress] : [],
  );
  const etcd = { ...spec.etcd, extraSans: [...spec.etcd.extraSans, ...sourceAddresses] };
  return listChangedLeaves({ spec, nodes }, { spec: { ...spec, etcd }, nodes: site.nodes }).filter(({ on }) =>
    moving.some(({ node }) => node.name === on?.host),
  );
}

const hasExternalEtcd = ({ spec }: Site, { etcd }: SiteNode): boolean => etcd && spec.etcd.topology === 'external';

/** Takes a node out of service, and checks it afterwards. Containers have the node's address in their environment, so all stop. */
function planStop(site: Site, request: MoveNodesRequest, moving: MovingNode | undefined): NodeUpdate {
  if (moving === undefined) return { releasesVip: false };
  const { node, isRewritten, isInService } = moving;
  const healthChecks = [
    healthCheck({ name: 'nodes-ready', nodes: healthCheckHosts([node]) }, 240),
    ...(node.etcd ? [etcdQuorum(site, node, 120)] : []),
  ];
  // a step without resources would be listed as still to do
  if (isRewritten) return { releasesVip: false, keepsPods: true, changes: [markerFile(request, node)], healthChecks };
  const pki = etcdClientPki(site.spec, node.layout);
  return {
    releasesVip: isInService,
    keepsPods: !isInService,
    healthChecks,
    changes: [
      ...(node.etcd && isInService ? [etcdQuorum(site, node, 60), healthCheck({ name: 'etcd-follower', pki }, 60)] : []),
      { kind: 'stopped', unit: node.layout.kubeletUnit },
      { kind: 'no-containers', but: [] },
      ...(hasExternalEtcd(site, node) ? [{ kind: 'stopped', unit: node.layout.etcdUnit } as const] : []),
    ],
  };
}

/** Rewrites a stopped node, tells etcd and Kubernetes its address, and starts it. @param lists the other nodes learn the address */
function planRestart(
  site: Site,
  request: MoveNodesRequest,
  { node, oldAddress }: MovingNode,
  files: readonly Resource[],
  lists: readonly StepDraft[],
): StepDraft[] {
  const { spec, first } = site;
  const addresses = systemAddresses(site, [node], request.requestedAt);
  // the stages of several nodes are recorded on the same master
  const stage = (name: keyof typeof addresses): Resource => ({
    ...addresses[name],
    marker: `${addresses[name].marker}-${node.name}`,
  });
  const member: Resource = {
    kind: 'etcd-member',
    member: memberName(node),
    wanted: 'listed',
    movedFrom: oldAddress,
    pki: etcdClientPki(spec, first.layout),
    timeoutSeconds: 60,
  };
  const pods = [...(spec.etcd.topology === 'stacked' ? ['etcd'] : []), ...controlPlanePods];
  const start = [
    ...(hasExternalEtcd(site, node) ? [etcdService(site, node)] : []),
    kubeletService(site, node, [marker]),
    ...(node.master
      ? [
          staticPods(
            node,
            pods.map((component) => ({ component, watch: [manifestPath(node.layout, component)] })),
          ),
        ]
      : []),
  ];
  const sequence: readonly (readonly [kind: StepKind, host: SiteNode, resources: readonly Resource[]])[] = [
    [lifecycle.moveNode, node, [...files, markerFile(request, node)]],
    ...(node.etcd ? [[nodeSteps.updateMember, first, [member]] as const] : []),
    [lifecycle.updateSystemAddresses, first, [stage('update')]],
    [nodeSteps.start, node, start],
    [lifecycle.awaitSystemPods, first, [stage('finish')]],
  ];
  return sequence.map(([kind, host, resources], index) => ({
    phase: 'maintenance',
    kind,
    node: host,
    target: node,
    resources,
    needs: [stepId(sequence[index - 1]?.[0] ?? nodeSteps.stop, node), ...(kind === nodeSteps.start ? stepIds(lists) : [])],
  }));
}
