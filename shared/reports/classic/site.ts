import type { LeafCluster } from '../../cluster/certificates/leaves.ts';
import { clusterFromSpec } from '../../cluster/certificates/cluster-from-spec.ts';
import type { LocalizedText } from '../../model/language.ts';
import { problem, ProblemError } from '../../problems/problem.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import type { NamedNode } from '../../spec/resolve.ts';
import { wantsMember } from '../../spec/roles.ts';

/** The warning at the top of every document of the manual Kubernetes 1.10 ("classic") procedure. */
export const notice: LocalizedText = {
  en: 'This procedure is only for Kubernetes 1.10, which has had no security fixes for years. Barque generates the procedure but does not run it. It was tested only with Kubernetes 1.23 and Docker 20.10.',
  zh: '仅适用于 Kubernetes 1.10，该版本多年前已停止安全更新。Barque 只生成此部署步骤，不会执行；仅用 Kubernetes 1.23 和 Docker 20.10 测试过。',
};

/** Why a dual-stack spec is refused. */
export const dualStackNotice: LocalizedText = {
  en: 'The classic procedure does not cover dual stack, which Kubernetes 1.10 does not have. For a dual-stack cluster, use `barque apply`.',
  zh: '经典部署步骤不支持双栈，Kubernetes 1.10 没有该功能。部署双栈集群请使用 `barque apply`。',
};

/** The software versions that the procedure installs. */
export const versions = {
  kubernetes: '1.10.3',
  cni: '0.6.0',
  docker: '17.03.2',
  etcd: '3.1.12',
  flannel: '0.10.0',
  helm: '2.9.1',
} as const;

/** The nodes of a spec, as the procedure needs them. */
export interface ClassicSite extends LeafCluster {
  readonly masters: readonly NamedNode[];
  /** The first master. */
  readonly firstMaster: NamedNode;
  readonly workers: readonly NamedNode[];
  /** The VIP that Keepalived holds. */
  readonly vip: { readonly address: string; readonly routerId: number };
}

/**
 * Takes nodes, logins, networks and names from a spec. Its etcd and hardening settings only apply to current versions and are
 * overridden.
 * @throws {ProblemError} `spec.choice` if the endpoint is not a Keepalived VIP, or the cluster is dual-stack
 */
export function buildClassicSite(original: ClusterSpec): ClassicSite {
  const { endpoint, network } = original;
  if (network.dualStack === true)
    throw new ProblemError(problem('spec.choice', { path: 'network.dualStack', found: 'true', allowed: ['false'] }));
  if (endpoint.kind !== 'keepalived')
    throw new ProblemError(problem('spec.choice', { path: 'endpoint.kind', found: endpoint.kind, allowed: ['keepalived'] }));
  // the procedure of 2018 runs etcd on the masters
  if (original.nodes.some((node) => wantsMember(original, node) !== node.roles.includes('master')))
    throw new ProblemError(problem('spec.choice', { path: 'nodes[].roles', found: 'etcd', allowed: ['master', 'worker'] }));
  const spec: ClusterSpec = {
    ...original,
    etcd: { ...original.etcd, topology: 'external', files: 'classic' },
    hardening: undefined,
  };
  const { nodes } = clusterFromSpec(spec);
  const masters = nodes.filter(({ master }) => master);
  const [first] = masters;
  if (first === undefined) throw new ProblemError(problem('spec.no-master', { nodes: nodes.length }));
  const vip = { address: endpoint.address, routerId: endpoint.virtualRouterId };
  return { spec, nodes, masters, firstMaster: first, workers: nodes.filter(({ master }) => !master), vip };
}
