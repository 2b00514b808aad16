import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { type ClusterRecord, recordSchema } from '../../../shared/cluster/record.ts';
import type { NodeIdentity } from '../../../shared/model/identity.ts';
import type { KubeNode, Observed } from '../../../shared/model/observed.ts';
import { pkiNames } from '../../../shared/model/pki-names.ts';
import { hostname } from '../../../shared/model/scalars.ts';
import type { ClusterSpec, NodeSpec } from '../../../shared/spec/cluster-spec.ts';
import { problem, type Problem, throwAll } from '../../../shared/problems/problem.ts';
import type { Site, SiteNode } from '../../../shared/cluster/site.ts';
import { resolveNode } from '../../../shared/spec/resolve.ts';
import type { Observation } from './observe.ts';
import { describeCertificate } from '../secrets/pki/inspect.ts';
import { readJournalEnds } from '../workspace/journal/journal-ends.ts';
import { listSkippedSteps } from '../workspace/journal/skips.ts';
import { parseSpecOrThrow } from '../workspace/spec-text.ts';
import { readOwnedFile } from '../util/owned-file.ts';
import { isLegacyWorkspace, readRecord } from '../workspace/record.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { newMachineIds } from '../../../shared/preflight/clones.ts';
import { unreachableRemovedEndpointHosts } from '../../../shared/cluster/endpoint-hosts.ts';
import { endpointHostAddresses } from '../../../shared/spec/endpoint-hosts.ts';

/**
 * Loads the workspace's record of its cluster. Workspaces from earlier versions have none: it is then derived from the last
 * applied spec, with node names from Kubernetes and the workspace's certificates. For an existing cluster, the name that a host
 * reports for itself is never trusted.
 * @throws {ProblemError} `cluster.identity-unknown`, for every node whose name cannot be determined
 */
export async function loadOrDeriveRecord(
  workspace: Workspace,
  { observed, facts }: Observation,
): Promise<ClusterRecord | undefined> {
  const stored = await readRecord(workspace.dir);
  if (stored !== undefined || !(await isLegacyWorkspace(workspace.dir))) return stored;
  const spec = parseSpecOrThrow(await workspace.readSpec());
  const isDeployed = await hasSucceeded(workspace);
  const problems: Problem[] = [];
  const nodes: NodeIdentity[] = [];
  for (const nodeSpec of spec.nodes) {
    const reportedName = isDeployed ? undefined : facts.get(nodeSpec.name)?.hostname.trim().toLowerCase();
    const name = (await findNodeName(workspace, nodeSpec, observed)) ?? reportedName;
    if (name === undefined)
      problems.push(problem('cluster.identity-unknown', { address: nodeAddressOf(nodeSpec) }, { host: nodeSpec.name }));
    else nodes.push(buildNodeIdentity(spec, nodeSpec, name, isDeployed, observed));
  }
  throwAll(problems);
  const bootstrapMaster = nodes.find((node) => node.master)?.name ?? '';
  const skippedSteps = [...(await listSkippedSteps(workspace))];
  return {
    schema: recordSchema,
    stage: isDeployed ? 'deployed' : 'init-started',
    founder: bootstrapMaster,
    nodes,
    spec,
    left: skippedSteps,
  };
}

/** Whether any run of the workspace has succeeded. */
async function hasSucceeded(workspace: Workspace): Promise<boolean> {
  for (const run of await workspace.runs()) {
    const ends = await readJournalEnds(workspace.journalOf(run));
    if (ends?.end?.outcome === 'success') return true;
  }
  return false;
}

export const nodeAddressOf = (nodeSpec: NodeSpec): string => nodeSpec.nodeAddress ?? nodeSpec.address;

const findNodeName = async (workspace: Workspace, nodeSpec: NodeSpec, observed: Observed): Promise<string | undefined> =>
  nodeSpec.hostname ?? findNodeObject(nodeSpec, observed)?.name ?? (await readNameFromCertificate(workspace, nodeSpec.name));

/** Finds the Node object for a node of the spec by its address, among those that any answering API server lists. */
export const findNodeObject = (nodeSpec: NodeSpec, { hosts }: Observed): KubeNode | undefined =>
  hosts
    .flatMap(({ api }) => (api?.kind === 'answers' ? api.nodes : []))
    .find(({ address, name }) => address === nodeAddressOf(nodeSpec) && hostname.safeParse(name).success);

/**
 * Reads a node's name from a certificate that the workspace issued for it: its kubelet's client certificate, or its etcd
 * member's.
 */
async function readNameFromCertificate(workspace: Workspace, node: string): Promise<string | undefined> {
  const files = [pkiNames.kubelet(node), pkiNames.etcdPeer(node)].map((names) => names.certificate);
  for (const file of files) {
    const pem = await readOwnedFile(join(workspace.pki, file));
    if (pem === undefined) continue;
    const [, name = ''] = /CN=(?:system:node:)?([^,/\n]+)/.exec(describeCertificate(pem).subject) ?? [];
    if (hostname.safeParse(name).success) return name;
  }
  return undefined;
}

export function buildNodeIdentity(
  spec: ClusterSpec,
  nodeSpec: NodeSpec,
  name: string,
  joined: boolean,
  observed: Observed,
): NodeIdentity {
  const { nodeAddress, master, etcd, storage } = resolveNode(spec, nodeSpec);
  const machineId = observed.hosts.find(({ host }) => host === nodeSpec.name)?.machineId;
  return {
    name: nodeSpec.name,
    hostname: name,
    nodeAddress,
    master,
    etcd,
    storage,
    ...(machineId !== undefined && { machineId }),
    joined,
  };
}

const identityBuilder =
  (newIds: ReadonlyMap<string, string>) =>
  ({ name, hostname: host, nodeAddress, master, etcd, storage, facts }: SiteNode): NodeIdentity => ({
    name,
    hostname: host,
    nodeAddress,
    master,
    etcd,
    storage,
    machineId: newIds.get(name) ?? facts.machineId,
    joined: false,
  });

/**
 * The cluster record at the beginning of a deployment, with the identities of new nodes. Until `kubeadm init` has started, the
 * record is rebuilt from the spec and the hosts each time.
 */
export function recordAtDeployStart(site: Site, before: ClusterRecord | undefined): ClusterRecord {
  // the scope is `create` for a new cluster (`initStarted` once kubeadm init has started), `reconcile` for an existing one
  const { scope, spec, nodes, first: firstMaster } = site;
  const toIdentity = identityBuilder(newMachineIds(site));
  if (before === undefined || (scope.kind === 'create' && !scope.initStarted))
    return {
      schema: recordSchema,
      stage: 'before-init',
      founder: firstMaster.name,
      nodes: nodes.map(toIdentity),
      spec,
    };
  const specNodeNames = new Set(spec.nodes.map(({ name }) => name));
  // the identity of a node can be corrected until it has joined
  const findUnjoined = (node: NodeIdentity) => nodes.find(({ name }) => name === node.name && !node.joined);
  const retained = before.nodes
    .filter((node) => specNodeNames.has(node.name))
    .map((node) => {
      const siteNode = findUnjoined(node);
      return siteNode === undefined ? node : toIdentity(siteNode);
    });
  const added = nodes.filter(({ name }) => !retained.some((node) => node.name === name)).map(toIdentity);
  const started = { ...before, nodes: [...retained, ...added] };
  return scope.kind === 'reconcile' && scope.settings.size > 0 ? { ...started, attempted: withAttempt(before, spec) } : started;
}

/** Adds a spec to the record's `attempted`: the specs whose apply has started but not finished. */
const withAttempt = ({ attempted = [] }: ClusterRecord, spec: ClusterSpec): ClusterSpec[] => [
  ...attempted.filter((one) => !isDeepStrictEqual(one, spec)),
  spec,
];

/** The record after a successful deployment. */
export const recordAfterDeploy = (
  site: Site,
  started: ClusterRecord,
  { seen: uidAndRevision, left: skippedSteps }: Pick<ClusterRecord, 'seen' | 'left'>,
): ClusterRecord => {
  const { left: previouslyPendingSteps = [], gone: previouslyRemovedAddresses } = started;
  const reached = new Set(site.nodes.map(({ name }) => name));
  // steps that an unreachable node has missed are still pending
  const pendingSteps = previouslyPendingSteps.filter((step) => site.unreachable.some(({ name }) => step.endsWith(`/${name}`)));
  // an address that a current master or load balancer uses no longer counts as removed
  const inUse = new Set([...site.masters.map(({ nodeAddress }) => nodeAddress), ...endpointHostAddresses(site.spec)]);
  const unreachableRemovedBalancers = unreachableRemovedEndpointHosts(site).map(({ nodeAddress }) => nodeAddress);
  // the addresses of masters and load balancer hosts that were removed while powered off
  const removedAddresses = [...new Set([...(previouslyRemovedAddresses ?? []), ...unreachableRemovedBalancers])].filter(
    (address) => !inUse.has(address),
  );
  return {
    ...started,
    attempted: undefined,
    stage: 'deployed',
    spec: site.spec,
    nodes: started.nodes.map((node) =>
      reached.has(node.name) && !node.joined ? { ...node, joined: true, joinedAt: Date.now() } : node,
    ),
    left: [...new Set([...(skippedSteps ?? []), ...pendingSteps])],
    ...((previouslyRemovedAddresses !== undefined || removedAddresses.length > 0) && { gone: removedAddresses }),
    ...(uidAndRevision && { seen: uidAndRevision }),
  };
};
