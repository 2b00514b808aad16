import type { SiteNode } from '../../cluster/site.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import { type ObservedCluster } from '../operation.ts';
import { parseDnsPlacement, dnsNodesQuery } from '../../cluster/health/dns-spread.ts';
import { faultDirectory } from './scripts.ts';
import { desiredEndpointHosts } from '../../cluster/endpoint-hosts.ts';
import type { QueryResultLookup, HostQuery } from '../queries.ts';
import { listedEndpointHosts } from '../../spec/endpoint-hosts.ts';
import { findEndpointHostType } from '../../components/chosen.ts';
import { kubectl } from '../../model/host-layout.ts';
import { hasSinglePoint, etcdNodes } from '../../spec/roles.ts';
import { controlPlaneSize } from '../../cluster/problems/control-plane-size.ts';

export const dnsQuery = ({ first: firstMaster }: ObservedCluster): HostQuery => ({
  host: firstMaster.name,
  argv: kubectl(firstMaster.layout, ...dnsNodesQuery),
});
const kubeProxyQuery = ({ first: firstMaster }: ObservedCluster): HostQuery => ({
  host: firstMaster.name,
  argv: kubectl(firstMaster.layout, '-n', 'kube-system', 'get', 'configmap', 'kube-proxy', '-o', 'yaml'),
});
const nodeQueries = ({ name: host, layout }: SiteNode): Record<'kubeletServer' | 'activeFault' | 'xfrmPolicies', HostQuery> => ({
  kubeletServer: { host, argv: ['sed', '-n', 's/^ *server: //p', layout.kubeletConf] },
  activeFault: { host, argv: ['test', '-e', faultDirectory] },
  xfrmPolicies: { host, argv: ['ip', 'xfrm', 'policy', 'list'] },
});

export const preflightQueries = (cluster: ObservedCluster): HostQuery[] => [
  dnsQuery(cluster),
  kubeProxyQuery(cluster),
  ...cluster.nodes.flatMap((node) => Object.values(nodeQueries(node))),
];

/**
 * Finds what blocks a failover drill: visible reasons why the cluster would not survive the loss of a master, and anything that
 * would keep an injected fault from being reverted.
 * @param isolated the hosts whose network may be cut
 * @param resultOf returns the result of one of the `preflightQueries`
 */
export function findDrillBlockers(
  cluster: ObservedCluster,
  isolated: ReadonlySet<string>,
  resultOf: QueryResultLookup,
): Problem[] {
  const { masters, nodes } = cluster;
  const checkUsesHaEndpoint = (client: string, kubeconfig: string, clientNode?: SiteNode): Problem[] => {
    const [, server] = /https:\/\/([\w.-]+)/.exec(kubeconfig) ?? [];
    const master = masters.find((one) => one !== clientNode && (one.nodeAddress === server || one.hostname === server));
    return master
      ? [problem('drill.pinned-client', { client, master: master.name }, clientNode && { host: clientNode.name })]
      : [];
  };
  const [dnsNode, ...otherDnsNodes] = parseDnsPlacement(resultOf(dnsQuery(cluster)).output).nodes;
  const quorumProblems = checkQuorum(cluster);
  return [
    ...quorumProblems,
    ...(dnsNode !== undefined && otherDnsNodes.length === 0 && !hasSinglePoint(nodes)
      ? [problem('drill.dns-on-one-node', { node: dnsNode })]
      : []),
    ...checkUsesHaEndpoint('kube-proxy', /^ *server: \S+/m.exec(resultOf(kubeProxyQuery(cluster)).output)?.[0] ?? ''),
    ...nodes.flatMap((node) => {
      const { kubeletServer, activeFault, xfrmPolicies } = nodeQueries(node);
      const [hasFault, policies] = [resultOf(activeFault).status === 0, resultOf(xfrmPolicies)];
      const host = { host: node.name };
      const canIsolate = policies.status === 0 && !/^\s*dir /m.test(policies.output);
      return [
        ...checkUsesHaEndpoint('kubelet', resultOf(kubeletServer).output, node),
        ...(hasFault ? [problem('drill.fault-active', {}, host)] : []),
        ...(!hasFault && isolated.has(node.name) && !canIsolate ? [problem('drill.cannot-isolate', {}, host)] : []),
      ];
    }),
  ];
}

export function checkQuorum(cluster: ObservedCluster): Problem[] {
  const { spec, nodes, unreachable, observed, state } = cluster;
  const all = [...nodes, ...unreachable];
  const size = controlPlaneSize(all.filter(({ master }) => master).length, etcdNodes({ nodes: all }).length);
  if (hasSinglePoint(all)) return [problem('drill.too-few-masters', size)];
  const members = observed.hosts.find(({ etcd }) => etcd?.members)?.etcd?.members ?? [];
  const learners = members.filter(({ learner }) => learner);
  if (learners.length > 0)
    return learners.map(({ id, name }) => problem('drill.learner', { id, name, voters: members.length - learners.length }));
  // endpoint hosts are dedicated load balancers; a drill needs at least two, and all must be reachable
  const endpointHostCount = listedEndpointHosts(spec).length;
  const endpointHostType = findEndpointHostType(spec.endpoint.kind);
  if (endpointHostType && endpointHostCount === 1) return [endpointHostType.problems.single()];
  const isRunning = state.kind === 'running';
  return isRunning && unreachable.length === 0 && desiredEndpointHosts(cluster).length === endpointHostCount
    ? []
    : [problem('drill.degraded', {})];
}
