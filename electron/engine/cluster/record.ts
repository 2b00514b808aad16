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
import { describe } from '../secrets/pki/inspect.ts';
import { journalEnds } from '../workspace/journal/journal-ends.ts';
import { skippedInLatest } from '../workspace/journal/skips.ts';
import { specIn } from '../workspace/spec-text.ts';
import { readOwn } from '../util/own-file.ts';
import { isFromEarlier, readRecord } from '../workspace/record.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { newMachineIds } from '../../../shared/preflight/clones.ts';
import { lostEndpointHosts } from '../../../shared/cluster/endpoint-hosts.ts';
import { endpointHostAddresses } from '../../../shared/spec/endpoint-hosts.ts';

/**
 * The workspace's record of its cluster. Workspaces from earlier versions have none: then it is derived from the last applied
 * spec, and the node names from Kubernetes and the workspace's own certificates. For an existing cluster a host's own claim about
 * its name is never used.
 * @throws {ProblemError} `cluster.identity-unknown`, for every node whose name cannot be determined
 */
export async function recordOf(workspace: Workspace, { observed, facts }: Observation): Promise<ClusterRecord | undefined> {
  const kept = await readRecord(workspace.dir);
  if (kept !== undefined || !(await isFromEarlier(workspace.dir))) return kept;
  const spec = specIn(await workspace.readSpec());
  const stands = await hasSucceeded(workspace);
  const problems: Problem[] = [];
  const nodes: NodeIdentity[] = [];
  for (const row of spec.nodes) {
    const found = stands ? undefined : facts.get(row.name)?.hostname.trim().toLowerCase();
    const name = (await nameOf(workspace, row, observed)) ?? found;
    if (name === undefined)
      problems.push(problem('cluster.identity-unknown', { address: nodeAddressOf(row) }, { host: row.name }));
    else nodes.push(identity(spec, row, name, stands, observed));
  }
  throwAll(problems);
  const founder = nodes.find((node) => node.master)?.name ?? '';
  const left = [...(await skippedInLatest(workspace))];
  return { schema: recordSchema, stage: stands ? 'standing' : 'founding', founder, nodes, spec, left };
}

/** Whether any run of the workspace has succeeded. */
async function hasSucceeded(workspace: Workspace): Promise<boolean> {
  for (const run of await workspace.runs()) {
    const ends = await journalEnds(workspace.journalOf(run));
    if (ends?.end?.outcome === 'success') return true;
  }
  return false;
}

export const nodeAddressOf = (row: NodeSpec): string => row.nodeAddress ?? row.address;

const nameOf = async (workspace: Workspace, row: NodeSpec, observed: Observed): Promise<string | undefined> =>
  row.hostname ?? nodeObjectOf(row, observed)?.name ?? (await certifiedName(workspace, row.name));

/** The Node object of a row, by its address. */
export const nodeObjectOf = (row: NodeSpec, { hosts }: Observed): KubeNode | undefined =>
  hosts
    .flatMap(({ api }) => (api?.kind === 'answers' ? api.nodes : []))
    .find(({ address, name }) => address === nodeAddressOf(row) && hostname.safeParse(name).success);

/** The name in a certificate that the workspace signed for a node: its kubelet's client certificate, or its etcd member's. */
async function certifiedName(workspace: Workspace, node: string): Promise<string | undefined> {
  const own = [pkiNames.kubelet(node), pkiNames.etcdPeer(node)].map((names) => names.certificate);
  for (const file of own) {
    const pem = await readOwn(join(workspace.pki, file));
    if (pem === undefined) continue;
    const [, name = ''] = /CN=(?:system:node:)?([^,/\n]+)/.exec(describe(pem).subject) ?? [];
    if (hostname.safeParse(name).success) return name;
  }
  return undefined;
}

export function identity(spec: ClusterSpec, row: NodeSpec, name: string, joined: boolean, observed: Observed): NodeIdentity {
  const { nodeAddress, master, storage } = resolveNode(spec, row);
  const machineId = observed.hosts.find(({ host }) => host === row.name)?.machineId;
  return { name: row.name, hostname: name, nodeAddress, master, storage, ...(machineId !== undefined && { machineId }), joined };
}

const identityWith =
  (renewed: ReadonlyMap<string, string>) =>
  ({ name, hostname: host, nodeAddress, master, storage, facts }: SiteNode): NodeIdentity => ({
    name,
    hostname: host,
    nodeAddress,
    master,
    storage,
    machineId: renewed.get(name) ?? facts.machineId,
    joined: false,
  });

/**
 * The record at the beginning of a deployment, with the identities of new nodes. Until `kubeadm init` is started it is created
 * again from the spec and the hosts each time.
 */
export function recordAtBegin(site: Site, before: ClusterRecord | undefined): ClusterRecord {
  const { scope, spec, nodes, first } = site;
  const identityOfNode = identityWith(newMachineIds(site));
  if (before === undefined || (scope.kind === 'create' && !scope.founded))
    return {
      schema: recordSchema,
      stage: 'preparing',
      founder: first.name,
      nodes: nodes.map(identityOfNode),
      spec,
    };
  const rows = new Set(spec.nodes.map(({ name }) => name));
  // the identity of a node can be corrected until it has joined
  const latest = (node: NodeIdentity) => nodes.find(({ name }) => name === node.name && !node.joined);
  const kept = before.nodes
    .filter((node) => rows.has(node.name))
    .map((node) => {
      const now = latest(node);
      return now === undefined ? node : identityOfNode(now);
    });
  const added = nodes.filter(({ name }) => !kept.some((node) => node.name === name)).map(identityOfNode);
  const begun = { ...before, nodes: [...kept, ...added] };
  return scope.kind === 'follow' && scope.settings.size > 0 ? { ...begun, attempted: withAttempt(before, spec) } : begun;
}

const withAttempt = ({ attempted = [] }: ClusterRecord, spec: ClusterSpec): ClusterSpec[] =>
  attempted.some((one) => isDeepStrictEqual(one, spec)) ? attempted : [...attempted, spec];

/** The record after a successful deployment. */
export const recordAtEnd = (
  site: Site,
  begun: ClusterRecord,
  { seen, left }: Pick<ClusterRecord, 'seen' | 'left'>,
): ClusterRecord => {
  const reached = new Set(site.nodes.map(({ name }) => name));
  // changes that an offline node has missed are still pending
  const owed = (begun.left ?? []).filter((step) => site.away.some(({ name }) => step.endsWith(`/${name}`)));
  // a lost host cannot come back at an address that another one has now
  const inUse = new Set([...site.masters.map(({ nodeAddress }) => nodeAddress), ...endpointHostAddresses(site.spec)]);
  const lost = lostEndpointHosts(site).map(({ nodeAddress }) => nodeAddress);
  const gone = [...new Set([...(begun.gone ?? []), ...lost])].filter((address) => !inUse.has(address));
  return {
    ...begun,
    attempted: undefined,
    stage: 'standing',
    spec: site.spec,
    nodes: begun.nodes.map((node) =>
      reached.has(node.name) && !node.joined ? { ...node, joined: true, joinedAt: Date.now() } : node,
    ),
    left: [...new Set([...(left ?? []), ...owed])],
    ...((begun.gone !== undefined || gone.length > 0) && { gone }),
    ...(seen && { seen }),
  };
};
