import { restartsAddOns } from '../../cluster/certificates/ca-change.ts';
import { type Leaf, listLeafCertificates } from '../../cluster/certificates/leaves.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { listAddOnApiClients, resolveEndpoint, resolveNetwork } from '../../components/chosen.ts';
import { kubectl } from '../../model/host-layout.ts';
import type { Observed } from '../../model/observed.ts';
import { healthCheckHosts, isHealthCheck } from '../../plan/resources/health-check.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { returnMasterToService } from '../../plan/steps/renewal.ts';
import { type ObservedCluster, type PlannedOperation, type Planner } from '../operation.ts';
import { etcdClientPki, etcdService } from '../planner/etcd.ts';
import { healthChecksAfter } from '../planner/health-checks-after.ts';
import { publishCaStep, publishedAnnotation } from '../planner/publish-ca.ts';
import {
  apiServerReady,
  etcdCertificateCheck,
  etcdPod,
  etcdQuorum,
  healthCheck,
  staticPods,
  stopApiServer,
  withEtcdRestart,
} from '../planner/restart.ts';
import { inUpdateOrder, isControlPlaneServing, nodePodsReady, rollingUpdate } from '../planner/rolling-update.ts';
import { inSequence } from '../planner/sequence.ts';
import type { StepDraft } from '../planner/step.ts';
import type { HostQuery, QueryResultLookup } from '../queries.ts';
import { unmanagedNodes } from '../upgrade/preflight.ts';
import {
  awaitSigner,
  controlPlaneFiles,
  controlPlaneRestart,
  etcdFiles,
  kubeletUpdate,
  type PhaseContext,
  publishedMarker,
} from './node-resources.ts';
import { checkCaChange, preflightQueries } from './preflight.ts';
import { type CaChangeRequest, phaseOf } from './request.ts';
import { checkSigners, signerQueries, signerUpdate } from './signer.ts';
import * as kinds from './steps.ts';

/** What the workspace knows of its CAs. */
export interface CaState {
  /** Whether a CA that the hosts may still have has expired. */
  readonly isExpired?: boolean;
  /** Whether an earlier run of this phase has changed the workspace. */
  readonly isResumed?: boolean;
  /** A workspace that was recovered from the masters lacks the key of an external etcd's CA. */
  readonly lacksEtcdKey?: boolean;
  /** When the new CA was published to the pods, in ms since the epoch. */
  readonly trustedAt?: number | undefined;
  /** When this workspace began or imported the change, in ms since the epoch. */
  readonly startedAt?: number;
}

export interface PlannedCaChange extends PlannedOperation {
  /** The leaf certificates to reissue. */
  readonly leaves: readonly Leaf[];
  /** Whether all masters restart at the same time. */
  readonly isAllAtOnce: boolean;
}

/**
 * Plans one phase of a CA extension or rotation. All phases have the same steps, and differ in the certificates: the masters
 * get their CAs and leaf certificates, the CA is published to the pods, and then every kubelet restarts. That refreshes the CA and
 * the token in every pod's volume, so the system containers that restart after it read the new ones.
 */
export const caChangePlanner = (caState: CaState = {}): Planner<CaChangeRequest, PlannedCaChange> => ({
  queries: (cluster, request) => [
    ...signerQueries(phaseOf(request), cluster.masters),
    ...(needsAllAtOnce(cluster, caState) ? [] : [dnsQuery(cluster), ...preflightQueries(cluster, phaseOf(request))]),
  ],
  toleratesClusterState: () => caState.isExpired === true || caState.isResumed === true,
  plan: (cluster, request, resultOf) => {
    const phase = phaseOf(request);
    const isAllAtOnce = needsAllAtOnce(cluster, caState);
    const hasEtcdKey = caState.lacksEtcdKey !== true;
    const leaves = listLeafCertificates(cluster).filter(({ signer }) => hasEtcdKey || signer !== 'etcd');
    const context: PhaseContext = { site: cluster, phase, leaves, hasEtcdKey };
    // another workspace may resume the request with other CAs, which must be published although the request's once were
    const requestedAt = [request.requestedAt, caState.startedAt ?? []].flat().join('-');
    const hasDns = resultOf(dnsQuery(cluster)).output.trim() !== '';
    const { steps } = inSequence(
      [
        isAllAtOnce
          ? cluster.nodes.map((node) => updateAtOnce(context, node, resultOf))
          : rollingUpdateMasters(context, cluster.observed, resultOf),
        [publishCaStep(cluster, cluster.first, requestedAt)],
        isAllAtOnce ? restartAgentsAtOnce(context, requestedAt) : rollingRestartAgents(context, requestedAt),
        hasDns ? [restartDns(cluster, requestedAt)] : [],
      ].map((stage) => ({ steps: stage })),
    );
    const { refused, warnings } = checkCaChange(cluster, request, { ...caState, isAllAtOnce }, resultOf);
    return {
      refused: refused.length > 0 ? refused : checkSigners(phase, cluster.masters, resultOf),
      warnings,
      leaves,
      steps: ignoreUnmanagedNodes(cluster, [...steps, ...healthChecksAfter(cluster, steps)]),
      isAllAtOnce,
      // etcd's data is not touched; the backup is for the state from before the whole rotation
      backup: phase === 'trust' && !isAllAtOnce ? 'if-possible' : 'none',
      recordOnSuccess: (record) => record,
    };
  },
});

/** Whether the cluster is down, or its components reject each other's certificates, so that no rolling update is possible. */
const needsAllAtOnce = ({ state, observed }: ObservedCluster, { isExpired = false, isResumed = false }: CaState): boolean =>
  isExpired ||
  state.kind === 'locked-out' ||
  observed.hosts.some(({ expired = [] }) => expired.length > 0) ||
  (isResumed && state.kind === 'unresponsive');

/** Nodes that joined without Barque may lose the API, which the operator has accepted. Their pods must not fail the run. */
function ignoreUnmanagedNodes(cluster: ObservedCluster, steps: readonly StepDraft[]): StepDraft[] {
  const names = unmanagedNodes(cluster).map(({ name }) => name);
  const ignore = (resource: Resource): Resource =>
    isHealthCheck(resource) && resource.check.name === 'system-pods-ready' && names.length > 0
      ? { ...resource, check: { ...resource.check, unreachableNodes: [...(resource.check.unreachableNodes ?? []), ...names] } }
      : resource;
  return steps.map((step) => ({ ...step, resources: step.resources.map(ignore) }));
}

/** Updates one master or etcd host at a time. Its kubelet is restarted later, with those of the workers. */
function rollingUpdateMasters(context: PhaseContext, observed: Observed, resultOf: QueryResultLookup): StepDraft[] {
  const { site, leaves, phase } = context;
  return rollingUpdate(
    site,
    inUpdateOrder(site.spec, observed, site.nodes),
    {
      phase: 'certificates',
      kind: kinds.updateControlPlane,
      returnStep: returnMasterToService,
      needs: [],
      ...(phase === 'drop' && { risk: 'irreversible' }),
    },
    (node) =>
      !node.master
        ? { releasesVip: false, ...withEtcdRestart(site, node, etcdFiles(context, node), []) }
        : {
            releasesVip: true,
            ...withEtcdRestart(
              site,
              node,
              [
                ...etcdFiles(context, node),
                ...controlPlaneFiles(context, node),
                ...signerUpdate(context.phase, node, resultOf),
                // only a running kubelet starts the containers again
                { kind: 'service', unit: node.layout.kubeletUnit, started: true, watch: [] },
                ...stopApiServer(node, etcdClientPki(site.spec, node.layout).ca),
              ],
              [
                // a new kubelet does not wait for the back-off of containers that have crashed
                ...(isControlPlaneServing(observed, node) ? [] : [awaitSigner(node), ...kubeletUpdate(context, node)]),
                ...controlPlaneRestart(context, node),
                ...apiServerReady(site, node, leaves),
              ],
            ),
          },
  );
}

/** Updates a node without a rolling update. The kubelet is first: with an expired certificate it does not start static pods. */
function updateAtOnce(context: PhaseContext, node: SiteNode, resultOf: QueryResultLookup): StepDraft {
  const { site, leaves } = context;
  const member = site.spec.etcd.topology === 'external' ? etcdService(site, node) : staticPods(node, [etcdPod(node)]);
  const etcdRestart = node.etcd ? [member, etcdQuorum(site, node, 300), etcdCertificateCheck(site, node)] : [];
  if (!node.master) {
    const resources = [...(node.etcd ? etcdFiles(context, node) : []), ...kubeletUpdate(context, node), ...etcdRestart];
    return { phase: 'certificates', kind: node.etcd ? kinds.updateControlPlane : kinds.updateKubelet, node, resources };
  }
  return {
    phase: 'certificates',
    kind: kinds.updateControlPlane,
    node,
    resources: [
      ...etcdFiles(context, node),
      ...controlPlaneFiles(context, node),
      ...signerUpdate(context.phase, node, resultOf),
      ...kubeletUpdate(context, node),
      ...etcdRestart,
      ...controlPlaneRestart(context, node),
      ...apiServerReady(site, node, leaves, 420),
      ...(resolveEndpoint(site.spec.endpoint).vipRelease?.undo ?? []),
    ],
  };
}

/** Restarts the kubelet, and then the node's system and add-on containers that use the API. */
function restartAgents(
  context: PhaseContext,
  node: SiteNode,
  requestedAt: string,
  extraContainers: readonly string[] = [],
): Resource[] {
  const { spec } = context.site;
  const { apiWatchers = [], namespaces } = resolveNetwork(spec.network.plugin);
  const containers = [
    ...['kube-proxy', ...apiWatchers, ...extraContainers].map((container) => ({ namespace: 'kube-system', container })),
    ...namespaces.map((namespace) => ({ namespace })),
    ...(restartsAddOns(context.phase) ? listAddOnApiClients(spec) : []),
  ];
  return [
    { kind: 'file', path: publishedMarker, mode: 0o600, content: `${requestedAt}\n` },
    ...kubeletUpdate(context, node),
    { kind: 'restarted', containers, watch: publishedMarker },
  ];
}

export const restartAgentsAtOnce = (context: PhaseContext, requestedAt: string): StepDraft[] =>
  context.site.nodes.map((node) => ({
    phase: 'network',
    kind: kinds.restartNodeAgents,
    node,
    resources: restartAgents(context, node, requestedAt, ['coredns']),
  }));

/** A tenth of the workers at a time: some kubelet versions report their pods as not Ready for a moment after a restart. */
function rollingRestartAgents(context: PhaseContext, requestedAt: string): StepDraft[] {
  const { site } = context;
  const batch = Math.ceil(site.nodes.length / 10);
  return rollingUpdate(
    site,
    site.nodes,
    { phase: 'network', kind: kinds.restartNodeAgents, returnStep: kinds.awaitNode, needs: [], batch },
    (node) => ({
      releasesVip: false,
      changes: restartAgents(context, node, requestedAt),
      healthChecks: [healthCheck({ name: 'nodes-ready', nodes: healthCheckHosts([node]) }, 240), nodePodsReady(site, node)],
    }),
  );
}

const kubectlOnCoreDns = ({ layout }: SiteNode, verb: string, ...args: readonly string[]): string[] =>
  kubectl(layout, '--namespace', 'kube-system', verb, 'deployment', 'coredns', ...args);

/** Prints nothing if the user has removed CoreDNS. */
const dnsQuery = ({ first: firstMaster }: ObservedCluster): HostQuery => ({
  host: firstMaster.name,
  argv: kubectlOnCoreDns(firstMaster, 'get', '--ignore-not-found', '-o', 'name'),
});

/** Replaces CoreDNS's pods in a rolling update, as `kubectl rollout restart` does, so that DNS keeps answering. */
function restartDns({ first: firstMaster, nodes }: ObservedCluster, requestedAt: string): StepDraft {
  const patch = { spec: { template: { metadata: { annotations: { [publishedAnnotation]: requestedAt } } } } };
  return {
    phase: 'network',
    kind: kinds.restartDns,
    node: firstMaster,
    resources: [
      {
        kind: 'command',
        unit: 'ca-dns',
        argv: kubectlOnCoreDns(firstMaster, 'patch', `--patch=${JSON.stringify(patch)}`),
        done: kubectlOnCoreDns(firstMaster, 'get', '-o', `jsonpath={.spec.template.metadata.annotations.${publishedAnnotation}}`),
        donePrints: requestedAt,
        timeoutSeconds: 60,
        undo: 'none-needed',
      },
      healthCheck({ name: 'dns-rolled-out' }, 240),
      ...(nodes.length > 1 ? [healthCheck({ name: 'dns-spread' }, 60), healthCheck({ name: 'dns-settled' }, 120)] : []),
    ],
  };
}
