import { endpointNames } from '../components/chosen.ts';
import { repositories } from '../catalog/repositories.ts';
import type { SiteNode, SurveyedSite } from '../cluster/site.ts';

/** Names that every host uses for itself. */
const loopbackName = /^(localhost|ip6-(localhost|loopback|allnodes|allrouters|localnet|mcastprefix))(\.|$)|\.localhost$/;
const kubernetesNames = new Set(['kubernetes', 'kubernetes.default']);
/** A name whose last part is a number is read as an address (RFC 3696, 2). */
const numericName = /(^|\.)\d+$/;
const registries = new Set(Object.values(repositories).map((repository) => repository.slice(0, repository.indexOf('/'))));

/**
 * Returns what already uses a node's host name (a path in the spec, or a description), or undefined if it is free. The name goes
 * into every node's /etc/hosts and into certificates, so a host must not be able to pick a name and receive traffic for something
 * else. A name that the user gave the node explicitly may be used elsewhere in the spec.
 */
export function findNameConflict(site: SurveyedSite, node: SiteNode): string | undefined {
  const name = node.hostname;
  const { dnsDomain } = site.spec.network;
  if (loopbackName.test(name)) return 'localhost';
  if (numericName.test(name)) return 'an address';
  if (kubernetesNames.has(name) || name === dnsDomain) return 'Kubernetes';
  if (['svc', `svc.${dnsDomain}`, `pod.${dnsDomain}`].some((zone) => name === zone || name.endsWith(`.${zone}`)))
    return 'Kubernetes';
  if (registries.has(name)) return 'an image registry';
  const isExplicit = node.name === name || site.spec.nodes.find((one) => one.name === node.name)?.hostname === name;
  return [...otherNodeNames(site, node), ...(isExplicit ? [] : nonNodeNames(site, node))].find(
    ([, usedName]) => usedName.toLowerCase() === name,
  )?.[0];
}

type UsedName = readonly [path: string, name: string];

/**
 * The names of other nodes that could clash with this node's host name: a matching node name in the spec (where names are unique
 * and in lower case), and the host names of unreachable nodes.
 */
const otherNodeNames = (
  { spec, unreachable }: SurveyedSite,
  { name: nodeName, hostname: nodeHostname }: SiteNode,
): UsedName[] => [
  ...(nodeHostname === nodeName ? [] : spec.nodes.filter(({ name }) => name === nodeHostname)).map(({ name }): UsedName => [
    `nodes.${name}`,
    name,
  ]),
  ...unreachable.map(({ name, hostname }): UsedName => [`nodes.${name}`, hostname]),
];

/** The names that the spec uses for anything but nodes. A master's host name may also be an extra SAN. */
function nonNodeNames({ spec }: SurveyedSite, { master }: SiteNode): UsedName[] {
  const { endpoint, registry, time, apiServer, etcd } = spec;
  return [
    ['endpoint.address', endpoint.address],
    ...endpointNames(endpoint).map((name) => ['endpoint.name', name] as const),
    ...(registry && 'address' in registry ? [['registry.address', registry.address] as const] : []),
    ...(time.source === 'servers' ? time.servers.map((server) => ['time.servers', server] as const) : []),
    ...(master ? [] : apiServer.extraSans.map((san) => ['apiServer.extraSans', san] as const)),
    ...(master ? [] : etcd.extraSans.map((san) => ['etcd.extraSans', san] as const)),
  ];
}
