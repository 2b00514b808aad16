import type { ClusterSpec, NodeSpec } from './cluster-spec.ts';

/** Which parts of the control plane a node runs. A node with neither is only a worker. */
export interface ControlPlaneRoles {
  /** The API server, the controller manager and the scheduler. */
  readonly master: boolean;
  /** A member of etcd. */
  readonly etcd: boolean;
}

type WithNodes = { readonly nodes: readonly Pick<NodeSpec, 'roles'>[] };

/** Whether a spec names etcd's hosts. If it does not, they are the masters. */
export const hasEtcdRole = ({ nodes }: WithNodes): boolean => nodes.some(({ roles }) => roles.includes('etcd'));

/** Whether a spec wants a member on this node. */
export const wantsMember = (spec: WithNodes, { roles }: Pick<NodeSpec, 'roles'>): boolean =>
  roles.includes('etcd') || (roles.includes('master') && !hasEtcdRole(spec));

/** Whether a spec has a master whose API server must reach etcd on other hosts. */
export const hasMasterWithoutMember = (spec: WithNodes): boolean =>
  hasEtcdRole(spec) && spec.nodes.some(({ roles }) => roles.includes('master') && !roles.includes('etcd'));

export const isControlPlane = ({ master, etcd }: ControlPlaneRoles): boolean => master || etcd;

/** The spec with only its masters and etcd hosts, so that nothing connects to the workers. */
export const onlyControlPlane = <S extends Pick<ClusterSpec, 'nodes'>>(spec: S): S => ({
  ...spec,
  nodes: spec.nodes.filter(({ roles }) => roles.some((role) => role !== 'worker')),
});

/** The nodes of a site or a record that run a member. */
export const etcdNodes = <N extends Pick<ControlPlaneRoles, 'etcd'>>({ nodes }: { readonly nodes: readonly N[] }): N[] =>
  nodes.filter(({ etcd }) => etcd);

/** Whether a master still runs a member that the spec has given to other hosts. `barque etcd move` takes it out. */
export const awaitsMemberMove = (spec: WithNodes, node: Pick<NodeSpec, 'roles'> & ControlPlaneRoles): boolean =>
  node.etcd && !wantsMember(spec, node);

/** The spec in which the masters that still await the move have the role `etcd`, as they do in fact. */
export const withRecordedMembers = <S extends Pick<ClusterSpec, 'nodes'>>(
  spec: S,
  recorded: readonly { readonly name: string; readonly etcd: boolean }[],
): S => ({
  ...spec,
  nodes: spec.nodes.map((node) =>
    !wantsMember(spec, node) && recorded.some(({ name, etcd }) => etcd && name === node.name)
      ? { ...node, roles: [...node.roles, 'etcd'] }
      : node,
  ),
});

/** The roles with which a node has the most ports and images, and the fewest. */
export const wholeControlPlane: ControlPlaneRoles = { master: true, etcd: true };
export const plainWorker: ControlPlaneRoles = { master: false, etcd: false };

/** Whether the API is down while one host of the control plane is: it has the only API server, or etcd needs it for a quorum. */
export const lacksRedundancy = ({ masters, etcdHosts }: Readonly<Record<'masters' | 'etcdHosts', readonly unknown[]>>): boolean =>
  masters.length < 2 || etcdHosts.length < 3;

/** `lacksRedundancy` for nodes. */
export const hasSinglePoint = (nodes: readonly ControlPlaneRoles[]): boolean =>
  lacksRedundancy({ masters: nodes.filter(({ master }) => master), etcdHosts: etcdNodes({ nodes }) });
