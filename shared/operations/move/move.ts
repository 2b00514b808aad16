import { snapshotTimeoutSeconds } from '../../cluster/backups/backup.ts';
import { type Leaf, listLeafCertificates } from '../../cluster/certificates/leaves.ts';
import type { ClusterRecord } from '../../cluster/record.ts';
import { excludeNodes, type Site, type SiteNode, firstMember } from '../../cluster/site.ts';
import { resolveNetwork } from '../../components/chosen.ts';
import { etcdSettingsPath } from '../../health/tracked.ts';
import { manifestPath } from '../../model/host-layout.ts';
import type { LocalizedText } from '../../model/language.ts';
import { barqueFiles, stoppedManifestPath } from '../../model/layout.ts';
import { hashRevision } from '../../model/text/revision.ts';
import type { Phase } from '../../plan/phases.ts';
import type { FileResource } from '../../plan/resources/file.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { StepKind } from '../../plan/step-kind.ts';
import * as restoreSteps from '../../plan/steps/backup.ts';
import { etcdPromoteLearner } from '../../plan/steps/core.ts';
import {
  awaitSystemPods,
  moveNode,
  rejoinEtcd,
  removeEtcdMember,
  updateNodeLists,
  updateSystemAddresses,
} from '../../plan/steps/node-lifecycle.ts';
import { problem, type Problem } from '../../problems/problem.ts';
import { endpointUrl, type NamedNode } from '../../spec/resolve.ts';
import { memberName } from '../../templates/etcd.ts';
import type { Planner } from '../operation.ts';
import { stepIds } from '../planner/components.ts';
import { clearNospaceAlarm } from '../planner/etcd-maintenance.ts';
import { memberEntry, startExternalLearner, withJoinSettings } from '../planner/etcd-rejoin.ts';
import { etcdClientPki, etcdService } from '../planner/etcd.ts';
import { healthChecksAfter } from '../planner/health-checks-after.ts';
import { apiServerUrl, healthCheck } from '../planner/restart.ts';
import { awaitPods, disablePods, enablePods, startPods } from '../planner/stopped-pods.ts';
import type { StepDraft } from '../planner/step.ts';
import { systemAddresses } from '../planner/system-addresses.ts';
import type { QueryResultLookup, HostQuery } from '../queries.ts';
import { remainingSite } from '../remaining-nodes.ts';
import { previousDataPath, restoreMemberCommand } from '../restore/new-member.ts';

import { type EtcdState, hasEtcdData, inspectEtcd, listEtcdQueries } from './etcd-state.ts';
import {
  checkMemberStorage,
  findEtcdImage,
  kubeletService,
  nodeFileQueries,
  planOwnFiles,
  readdressedEtcdSettings,
  readdressFiles,
} from './node-files.ts';
import { checkIdentities, checkNewNetwork } from './preflight.ts';
import { recoverMemberCommand, recoveryPaths } from '../restore/recover-etcd.ts';
import type { MoveRequest } from './request.ts';
import * as steps from './steps.ts';
import { changesNodeAddress, listSkippedNodes } from './targets.ts';
import { etcdNodes, isControlPlane } from '../../spec/roles.ts';

/** Written when a node is stopped and has all its new files, and when its kubelet is started for good. */
const markers = { files: `${barqueFiles.move}/files`, kubelet: `${barqueFiles.move}/kubelet` };

/** Identifies a move and its targets. A move that is continued with other targets writes all files again. */
function moveId({ requestedAt, hosts, endpoint }: MoveRequest, { nodes }: Site['spec']): string {
  const ipv6 = nodes.flatMap(({ nodeAddressV6 }) => nodeAddressV6 ?? []);
  return `${requestedAt} ${hashRevision([endpoint.to, ...hosts.map(({ to }) => to.nodeAddress), ...ipv6].join())}`;
}

/** Prints the `moveId` of the latest move that has written a node's files. */
export const markerQuery = ({ name }: Pick<SiteNode, 'name'>): HostQuery => ({ host: name, argv: ['cat', markers.files] });

/** The names of the nodes that a request stops and rewrites. */
export function listMovingNodes(record: ClusterRecord, { strategy }: MoveRequest): Set<string> {
  const nodes = strategy === 'catch-up' ? listSkippedNodes(record) : record.nodes.filter(({ joined }) => joined);
  return new Set(nodes.map(({ name }) => name));
}

/** The certificates that a move replaces: all of the moving nodes, since any of them may have expired in transit. */
export function listMovedLeaves(
  cluster: Parameters<typeof listLeafCertificates>[0],
  record: ClusterRecord,
  request: MoveRequest,
): Leaf[] {
  const moving = listMovingNodes(record, request);
  return listLeafCertificates(cluster).filter(({ on }) => (on ? moving.has(on.host) : request.strategy === 'all-at-once'));
}

/**
 * Gives a cluster that is down its new addresses. The cluster is observed at these, with the record that it will have. The plan
 * follows from markers on the hosts, so an interrupted move stops nothing that it has started already.
 */
export const move: Planner<MoveRequest> = {
  queries: (cluster, request) =>
    cluster.nodes.flatMap((node) => [
      markerQuery(node),
      ...nodeFileQueries(cluster, node),
      ...(node.etcd ? listEtcdQueries(node, cluster.record, request) : []),
    ]),
  plan: (cluster, request, answerTo) => {
    const { record, spec } = cluster;
    const reached = { ...(remainingSite(cluster, () => true) ?? missingSite()), bootstrapMaster: cluster.bootstrapMaster };
    const refusal = (refused: readonly Problem[]) => ({ refused, warnings: [], steps: [], recordOnSuccess: () => record });

    const strangers = checkIdentities(reached);
    if (strangers.length > 0) return refusal(strangers);
    const etcd = request.strategy === 'all-at-once' ? inspectEtcd(reached, record, request, answerTo) : undefined;
    const site = excludeNodes(reached, (node) => node.etcd && etcd?.members.includes(node) === false);
    const moving = listMovingNodes(record, request);
    const nodes = site.nodes.filter(({ name }) => moving.has(name));
    const skipped = site.unreachable.filter(({ name }) => moving.has(name));
    const returning = etcd ? [] : etcdNodes({ nodes });
    const asked = firstMember({ first: site.first, nodes: site.nodes.filter((node) => !returning.includes(node)) });
    const listed = cluster.observed.hosts.find(({ host }) => host === asked.name)?.etcd?.members;
    if (returning.length > 0 && !listed) return refusal([problem('cluster.silent', { said: [`${asked.name}: etcd`] })]);
    // a master is added only after its old data is set aside; once it votes, etcd may need it for its quorum
    const rejoined = returning.filter(
      (node) =>
        listed?.some(({ peerAddresses }) => peerAddresses.includes(node.nodeAddress)) &&
        hasEtcdData(node, request.requestedAt, answerTo),
    );
    const network = checkNewNetwork(site);
    const edits = new Map(nodes.map((node) => [node, readdressFiles(site, node, answerTo)]));
    const withNewData = etcd?.isRebuilt ? etcdNodes(site) : returning;
    const refused = [
      ...network.refused,
      ...withNewData.flatMap((node) => checkMemberStorage(site, node, answerTo)),
      ...(etcd?.refused ?? []),
      ...[...edits.values()].flatMap((one) => one.refused),
    ];
    if (refused.length > 0) return refusal(refused);

    const editedFiles = (node: SiteNode) => edits.get(node)?.files ?? [];
    const drafts = planSteps({ site, record, request, nodes, etcd, rejoined, editedFiles, answerTo });
    const pendingStep = (node: NamedNode) => stepId(node.etcd && (!etcd || skipped.includes(node)) ? rejoinEtcd : moveNode, node);
    const withPending = (current: ClusterRecord, pending: readonly NamedNode[]): ClusterRecord => {
      const others = (current.left ?? []).filter((id) => ![moveNode, rejoinEtcd].some(({ title }) => id.startsWith(`${title}/`)));
      return { ...current, left: [...others, ...pending.map(pendingStep)] };
    };
    return {
      refused,
      warnings: [
        ...network.warnings,
        ...skipped.map(({ name: host, etcd: isMember }) =>
          problem(isMember ? 'move.master-skipped' : 'move.skipped', {}, { host }),
        ),
        ...record.nodes.flatMap(({ name: host, joined }) => (joined ? [] : [problem('move.not-joined', {}, { host })])),
        ...(resolveNetwork(spec.network.plugin).daemonSet === undefined ? [problem('move.custom-network', {})] : []),
      ],
      notes: () => describeMove(request, withNewData),
      steps: [...drafts, ...healthChecksAfter(site, drafts, { onlyOnHosts: true })],
      recordAtStart: (current) => withPending(current, [...nodes, ...skipped]),
      recordOnSuccess: (current) => withPending(current, skipped),
    };
  },
};

function missingSite(): never {
  throw new Error('a move is planned only if a master is reachable');
}

interface StepContext {
  readonly site: Site;
  readonly record: ClusterRecord;
  readonly request: MoveRequest;
  /** The nodes that move. */
  readonly nodes: readonly SiteNode[];
  /** Undefined if the control plane keeps running. */
  readonly etcd: EtcdState | undefined;
  /** The masters that were left behind, and that an interrupted run has made etcd members again. */
  readonly rejoined: readonly SiteNode[];
  readonly editedFiles: (node: SiteNode) => readonly FileResource[];
  readonly answerTo: QueryResultLookup;
}

const controllers = ['kube-controller-manager', 'kube-scheduler'];

const stepsOn = (
  phase: Phase,
  kind: StepKind,
  nodes: readonly SiteNode[],
  needs: readonly StepDraft[],
  resources: (node: SiteNode) => readonly Resource[],
): StepDraft[] => {
  const ids = stepIds(needs);
  return nodes.map((node) => ({ phase, kind, node, needs: ids, resources: resources(node) }));
};

/** Makes each step wait only for the given steps on its own node. */
function afterOwn(earlier: readonly StepDraft[], drafts: readonly StepDraft[]): StepDraft[] {
  const byNode = new Map(earlier.map((draft) => [draft.node, stepIds([draft])]));
  return drafts.map((draft) => ({ ...draft, needs: byNode.get(draft.node) ?? [] }));
}

/**
 * Stops everything, writes the files, and starts etcd, the API servers, the kubelets and the controllers in this order. The
 * controller manager comes last: until then no node is marked NotReady and no pod is evicted, however long the move is interrupted.
 */
function planSteps(context: StepContext): StepDraft[] {
  const { site, record, request, nodes, etcd, rejoined, editedFiles, answerTo } = context;
  const { spec, first } = site;
  const id = moveId(request, spec);
  const marker = (path: string): FileResource => ({ kind: 'file', path, mode: 0o600, content: `${id}\n` });
  const masters = nodes.filter(({ master }) => master);
  const isStacked = spec.etcd.topology === 'stacked';
  const pods = [...(isStacked ? ['etcd'] : []), 'kube-apiserver', ...controllers];
  const isPending = (node: SiteNode) => (etcd ? etcd.pending.includes(node) : node.etcd && !rejoined.includes(node));
  const setAside = (node: SiteNode): Resource => ({
    kind: 'moved-path',
    from: `${node.storage.etcd}/member`,
    to: etcd?.asidePath(node) ?? previousDataPath(node, request.requestedAt),
  });
  const hasFiles = (node: SiteNode) => rejoined.includes(node) || answerTo(markerQuery(node)).output.trim() === id;
  const toStop = new Set(nodes.filter((node) => isPending(node) || !hasFiles(node)));
  const ownFiles = planOwnFiles(site, record.left ?? [], answerTo);
  const leaves = listMovedLeaves(site, record, request);

  const stop = stepsOn('power', steps.stopServices, [...toStop], [], (node) => [
    { kind: 'stopped', unit: node.layout.kubeletUnit },
    ...(node.etcd && !isStacked ? [{ kind: 'stopped', unit: node.layout.etcdUnit } as const] : []),
    // so that a host that reboots meanwhile does not start these pods
    ...disablePods(node, node.master ? pods : []),
  ]);
  const write = afterOwn(
    stop,
    stepsOn('certificates', moveNode, nodes, [], (node) => [
      // an API server that waits for etcd takes up to 20 s to exit, and nothing needs that yet
      ...(toStop.has(node)
        ? [{ kind: 'no-containers', but: [{ namespace: 'kube-system', container: 'kube-apiserver' }] } as const]
        : []),
      // without its data, the old member cannot start again and accept writes that the snapshot lacks
      ...(isPending(node) ? [setAside(node)] : []),
      ...editedFiles(node).map((file) => {
        const pod = toStop.has(node) ? pods.find((name) => manifestPath(node.layout, name) === file.path) : undefined;
        return pod === undefined ? file : { ...file, path: stoppedManifestPath(pod) };
      }),
      ...ownFiles.all(node, leaves),
      marker(markers.files),
    ]),
  );
  const moving = new Set(nodes);
  const lists = stepsOn(
    'prepare',
    updateNodeLists,
    site.nodes.filter((node) => !moving.has(node)),
    [],
    ownFiles.nodeLists,
  );
  const stopApi = afterOwn(
    write,
    stepsOn(
      'power',
      steps.stopApiServer,
      masters.filter((node) => toStop.has(node)),
      [],
      () => [{ kind: 'no-containers', but: [] }],
    ),
  );
  const controlPlane = etcd
    ? startControlPlane(context, etcd, write, stopApi)
    : rejoinMasters(context, [...write, ...lists, ...stopApi]);

  const addresses = systemAddresses(site, nodes, id);
  const update = stepsOn('network', updateSystemAddresses, [first], [...write, ...lists, ...controlPlane], () => [
    addresses.update,
    healthCheck({ name: 'api-servers-ready', servers: [endpointUrl(spec)] }, 120),
  ]);
  // a master's kubelet has seen its Node with the old address, and has backed off from pods that could not start
  const kubelets = stepsOn('workers', restoreSteps.restartKubelet, nodes, update, (node) => [
    marker(markers.kubelet),
    kubeletService(site, node, [markers.kubelet]),
  ]);
  const started = stepsOn('workers', steps.startControllers, masters, kubelets, (node) => startPods(node, controllers));
  const finish = stepsOn('add-ons', awaitSystemPods, [first], [...kubelets, ...started], () => [addresses.finish]);
  return [...stop, ...write, ...lists, ...stopApi, ...controlPlane, ...update, ...kubelets, ...started, ...finish];
}

const startApiServer = (site: Site, node: SiteNode): Resource[] =>
  !node.master
    ? []
    : [
        // a member's kubelet has started with it
        ...(node.etcd ? [] : [{ kind: 'service', unit: node.layout.kubeletUnit, started: true, watch: [] } as const]),
        ...startPods(node, ['kube-apiserver']),
        healthCheck({ name: 'api-servers-ready', servers: [apiServerUrl(site, node)] }, 240),
      ];

/** Restores all members from the newest one, and starts etcd and the API servers. */
function startControlPlane(
  { site, request, answerTo }: StepContext,
  { pending, size, isRebuilt }: EtcdState,
  write: readonly StepDraft[],
  stopApi: readonly StepDraft[],
): StepDraft[] {
  const { spec, masters, cluster } = site;
  const [members, first] = [etcdNodes(site), firstMember(site)];
  const { requestedAt } = request;
  const isStacked = spec.etcd.topology === 'stacked';
  const paths = recoveryPaths(requestedAt);
  const leftBehind = etcdNodes({ nodes: site.unreachable });
  const oldAddress = ({ name }: NamedNode) => request.hosts.find((host) => host.name === name)?.from.nodeAddress ?? '';
  const recover = afterOwn(
    write,
    stepsOn('etcd', restoreSteps.recoverEtcd, pending.length > 0 ? members : [], [], (node) => [
      recoverMemberCommand({
        node,
        requestedAt,
        size,
        data: previousDataPath(node, requestedAt),
        image: isStacked ? findEtcdImage(node, answerTo) : undefined,
        isChosen: pending.length < members.length,
        own: oldAddress(node),
        peers: [...members, ...leftBehind].filter((other) => other !== node).map(oldAddress),
      }),
    ]),
  );
  const restore = stepsOn('etcd', restoreSteps.restoreEtcd, pending, recover, (node) => [
    { kind: 'newest-snapshot', path: paths.newest, masters: members.map(({ name }) => name) },
    // no write is undone, so the revision continues
    restoreMemberCommand({ node, members, cluster, snapshot: paths.newest, size, requestedAt, revisionBump: 0n }),
  ]);
  const written = write.filter(({ node }) => isControlPlane(node));
  const start = stepsOn('etcd', restoreSteps.startEtcd, members, [...written, ...stopApi, ...restore], (node) => {
    // the next step waits for the quorum; this probe would wait for its timeout whenever a stopped member is observed
    const { readinessProbe: _, ...member } = etcdService(site, node);
    const kubelet: Resource = { kind: 'service', unit: node.layout.kubeletUnit, started: true, watch: [] };
    return isStacked ? [...enablePods(node, ['etcd']), kubelet, awaitPods(node, ['etcd'])] : [member, kubelet];
  });
  // a master that was lost after the restore is in the member list
  const remove = inSequence(
    start,
    leftBehind.map((target) => ({
      phase: 'etcd',
      kind: removeEtcdMember,
      node: first,
      target,
      resources: [
        { ...memberEntry(site, first, memberName(target), 'absent'), timeoutSeconds: snapshotTimeoutSeconds(size, 120) },
      ],
    })),
  );
  const pki = etcdClientPki(spec, first.layout);
  const consistent = stepsOn('etcd', restoreSteps.etcdConsistent, [first], [...start, ...remove], () => [
    ...clearNospaceAlarm(first.layout, pki, members.length, size),
    healthCheck({ name: 'etcd-hashes-match', pki }, snapshotTimeoutSeconds(size, 60)),
  ]);
  const apiServers = stepsOn('control-plane', steps.startApiServer, masters, consistent, (node) => startApiServer(site, node));
  const clear = stepsOn('etcd', restoreSteps.clearSnapshot, isRebuilt ? members : [], consistent, () => [
    { kind: 'absent', path: paths.directory },
  ]);
  return [...recover, ...restore, ...start, ...remove, ...consistent, ...apiServers, ...clear];
}

const inSequence = (after: readonly StepDraft[], drafts: readonly StepDraft[]): StepDraft[] =>
  drafts.map((draft, index) => ({ ...draft, needs: stepIds(index === 0 ? after : drafts.slice(index - 1, index)) }));

/** Makes the hosts that were left behind members of the running etcd again, one at a time, and starts their API servers. */
function rejoinMasters({ site, request, nodes, rejoined, answerTo }: StepContext, after: readonly StepDraft[]): StepDraft[] {
  const { spec, first } = site;
  const isStacked = spec.etcd.topology === 'stacked';
  const rejoin = (node: SiteNode): StepDraft[] => {
    const member = memberName(node);
    const [onFirst, onNode] = [
      { phase: 'etcd', node: first, target: node },
      { phase: 'etcd', node },
    ] as const;
    const isNew = !rejoined.includes(node);
    // an interrupted run may have added it at another address
    const formerEntries = request.hosts
      .filter((host) => host.name === node.name && changesNodeAddress(host))
      .map(({ from }) => memberEntry(site, first, { ...member, address: from.nodeAddress }, 'absent'));
    const add: StepDraft = {
      ...onFirst,
      kind: rejoinEtcd,
      resources: [...formerEntries, memberEntry(site, first, member, 'unstarted')],
    };
    const settings: Resource[] = [
      { kind: 'directory', path: node.storage.etcd, mode: 0o700 },
      {
        kind: 'file',
        path: etcdSettingsPath(spec, node.layout),
        mode: isStacked ? 0o600 : 0o644,
        content: withJoinSettings(readdressedEtcdSettings(site, node, answerTo), member),
      },
    ];
    const kubelet: Resource = { kind: 'service', unit: node.layout.kubeletUnit, started: true, watch: [] };
    const external: Resource[] = isNew
      ? startExternalLearner(site, node)
      : [{ kind: 'service', unit: node.layout.etcdUnit, started: true, watch: [] }];
    const stacked: Resource[] = [{ kind: 'absent', path: stoppedManifestPath('etcd') }, kubelet, awaitPods(node, ['etcd'])];
    const start = isStacked ? stacked : [...external, kubelet];
    return [
      ...(isNew ? [add] : []),
      { ...onNode, kind: restoreSteps.startEtcd, resources: [...(isNew ? settings : []), ...start] },
      { ...onFirst, kind: etcdPromoteLearner, resources: [memberEntry(site, first, member, 'voter')] },
      {
        ...onNode,
        kind: steps.startApiServer,
        resources: [{ kind: 'absent', path: barqueFiles.etcdBootstrapMarker }, ...startApiServer(site, node)],
      },
    ];
  };
  // etcd takes one learner at a time
  const members = [...rejoined, ...nodes.filter((node) => node.etcd && !rejoined.includes(node))];
  const others = nodes.filter(({ master, etcd }) => master && !etcd);
  return inSequence(after, [
    ...members.flatMap(rejoin),
    ...stepsOn('control-plane', steps.startApiServer, others, [], (node) => startApiServer(site, node)),
  ]);
}

/** More lines than this would hide the consequences. */
const maxListedHosts = 20;

/** The new addresses, and the details of the impact. @param masters those whose etcd data is replaced */
function describeMove(request: MoveRequest, masters: readonly SiteNode[]): LocalizedText[] {
  const { hosts, endpoint, requestedAt } = request;
  const changed = hosts.filter(changesNodeAddress);
  const same = (text: string): LocalizedText => ({ en: text, zh: text });
  const more = changed.length - maxListedHosts;
  const kept = [...new Set(masters.map((node) => previousDataPath(node, requestedAt)))].join(', ');
  const addresses = [
    ...changed.slice(0, maxListedHosts).map(({ name, from, to }) => same(`${name}: ${from.nodeAddress} → ${to.nodeAddress}`)),
    ...(more > 0 ? [{ en: `and ${more} more nodes`, zh: `另有 ${more} 个节点` }] : []),
    ...(endpoint.from === endpoint.to
      ? []
      : [{ en: `endpoint: ${endpoint.from} → ${endpoint.to}`, zh: `API 地址：${endpoint.from} → ${endpoint.to}` }]),
  ];
  const webhooks = {
    en: 'Pods on the host network are recreated. Until the pod network is up, admission webhooks are bypassed for Nodes, Endpoints and the system namespaces.',
    zh: '使用主机网络的 Pod 会被重建。Pod 网络恢复之前，准入 Webhook 会跳过节点、Endpoints 和系统命名空间。',
  };
  const oldData = {
    en: `The old etcd data is kept in ${kept} until you delete it.`,
    zh: `原有 etcd 数据保留在 ${kept}，需要时请自行删除。`,
  };
  return [...addresses, webhooks, ...(masters.length > 0 ? [oldData] : [])];
}
