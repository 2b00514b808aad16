import { endpointNames } from '../components/chosen.ts';
import { repositories } from '../catalog/repositories.ts';
import type { SiteNode, SurveyedSite } from '../cluster/site.ts';

/** Names that every host uses for itself. */
const local = /^(localhost|ip6-(localhost|loopback|allnodes|allrouters|localnet|mcastprefix))(\.|$)|\.localhost$/;
const kubernetes = new Set(['kubernetes', 'kubernetes.default']);
/** A name whose last part is a number is read as an address (RFC 3696, 2). */
const address = /(^|\.)\d+$/;
const registries = new Set(Object.values(repositories).map((repository) => repository.slice(0, repository.indexOf('/'))));

/**
 * What already has the name that a node would get: a path in the spec or a word; undefined if the name is free. A node's name
 * goes into /etc/hosts of every node and into certificates, so a host must not be able to choose a name and receive traffic for
 * something else. A name that the operator gave to the node itself may be used elsewhere in the spec.
 */
export function takenBy(site: SurveyedSite, node: SiteNode): string | undefined {
  const name = node.hostname;
  const { dnsDomain } = site.spec.network;
  if (local.test(name)) return 'localhost';
  if (address.test(name)) return 'an address';
  if (kubernetes.has(name) || name === dnsDomain) return 'Kubernetes';
  if (['svc', `svc.${dnsDomain}`, `pod.${dnsDomain}`].some((zone) => name === zone || name.endsWith(`.${zone}`)))
    return 'Kubernetes';
  if (registries.has(name)) return 'an image registry';
  const isGiven = node.name === name || site.spec.nodes.find((one) => one.name === node.name)?.hostname === name;
  return [...nodesNames(site, node), ...(isGiven ? [] : othersNames(site, node))].find(
    ([, taken]) => taken.toLowerCase() === name,
  )?.[0];
}

type Named = readonly [path: string, name: string];

/** The other nodes that may have a node's host name, also those that are offline. Names in a spec are unique and in lower case. */
const nodesNames = ({ spec, away }: SurveyedSite, { name: own, hostname: wanted }: SiteNode): Named[] => [
  ...(wanted === own ? [] : spec.nodes.filter(({ name }) => name === wanted)).map(({ name }): Named => [`nodes.${name}`, name]),
  ...away.map(({ name, hostname }): Named => [`nodes.${name}`, hostname]),
];

/** The names that the spec uses for anything but nodes. A master's own name may also be one that it serves under. */
function othersNames({ spec }: SurveyedSite, { master }: SiteNode): Named[] {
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
