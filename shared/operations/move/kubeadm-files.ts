// Replaces the addresses in the files that kubeadm wrote, and keeps the rest, which an operator may have edited. Each function
// finds the old address by its place in the file, so applying it twice changes nothing, even if two hosts have swapped addresses.
import type { NamedNode, Peer } from '../../spec/resolve.ts';
import { etcdPeerUrl } from '../../model/etcd-member.ts';
import { canonicalIpv6 } from '../../model/ipv6.ts';
import { beforeValueOf, findSettings, replaceSettings } from '../../model/text/edited-settings.ts';

/** Replaces every occurrence of the address that `pattern` finds; undefined if the text has none. */
function replaceOwnAddress(text: string, pattern: RegExp, address: string): string | undefined {
  const old = findSettings(text, pattern).at(-1);
  return old === undefined
    ? undefined
    : text.replace(/(?<![\d.])\d+(?:\.\d+){3}(?![\d.])/g, (one) => (one === old ? address : one));
}

/** The API server's manifest: its flag, its probes, and kubeadm's annotation. Without the flag it detects its address. */
export const readdressApiServer = (manifest: string, { nodeAddress }: Peer): string =>
  replaceOwnAddress(manifest, /(?<=--advertise-address=)[\d.]+/g, nodeAddress) ?? manifest;

/** kubeadm-flags.env. */
export function readdressKubeletFlags(
  flags: string,
  { nodeAddress, nodeAddressV6 }: Peer & Pick<NamedNode, 'nodeAddressV6'>,
): string | undefined {
  const withV6 = replaceSettings(flags, /(?<=--node-ip=[\d.]+,)[\da-f:]+/gi, (old) => nodeAddressV6 ?? old);
  return replaceOwnAddress(withV6, /(?<=--node-ip=)[\d.]+/g, nodeAddress);
}

/** The node's IPv4 address in kubeadm-flags.env, and then its IPv6 address if it has one. */
export const parseNodeIps = (flags: string): string[] =>
  findSettings(flags, /(?<=--node-ip=)[\da-f.:,]+/gi)
    .at(-1)
    ?.split(',')
    .map(canonicalIpv6) ?? [];

const beforeBindingFlagValue = `--(?:node[-_]ip|(?:healthz[-_])?(?:bind[-_])?address)[= ]["']?`;
const boundAddress = new RegExp(
  String.raw`\b(?<=${beforeBindingFlagValue}|${beforeValueOf('address', 'healthzBindAddress')})[\da-f.:,]+`,
  'gim',
);

/** The addresses that flags, or the kubelet's configuration, tell a component to listen on or to register. */
export const parseBoundAddresses = (settings: string): string[] =>
  findSettings(settings, boundAddress).flatMap((value) => value.split(',').map(canonicalIpv6));

const etcdAddress = /(?<=(?:--initial-advertise-peer-urls|ETCD_INITIAL_ADVERTISE_PEER_URLS)=["']?https:\/\/)[\d.]+/g;

/** The address that a member advertises to its peers. */
export const parseEtcdAddress = (settings: string): string | undefined => findSettings(settings, etcdAddress).at(-1);

/** A stacked member's manifest, or the environment file of an external member. */
export function readdressEtcd(settings: string, { nodeAddress }: Peer, masters: readonly Peer[]): string | undefined {
  const readdressed = replaceOwnAddress(settings, etcdAddress, nodeAddress);
  if (readdressed === undefined) return undefined;
  // a member with data ignores the list, but it must stay valid
  return replaceSettings(readdressed, /(?<=--initial-cluster=|^ETCD_INITIAL_CLUSTER=["']?)[^\s"']+/gm, (members) =>
    members
      .split(',')
      .flatMap((member) => masters.filter(({ hostname }) => member.startsWith(`${hostname}=`)))
      .map((master) => `${master.hostname}=${etcdPeerUrl(master.nodeAddress)}`)
      .join(','),
  );
}

/** A CNI's manifest: the API's address, as a container's variable or in a ConfigMap. */
export const readdressCniManifest = (manifest: string, endpoint: string): string =>
  replaceSettings(manifest, /\b(?<=KUBERNETES_SERVICE_HOST["']?(?:\s+value)?:[ \t]+["']?)[\w.-]+/g, () => endpoint);

const resolvConfPath = new RegExp(String.raw`(?=/)(?<=${beforeValueOf('resolvConf')})[^\s"',}]+`, 'gm');

/** The kubelet's configuration, with another resolv.conf for pods if it has one of `replaceable`. */
export const withResolvConf = (config: string, path: string, replaceable: readonly string[]): string =>
  replaceSettings(config, resolvConfPath, (current) => (replaceable.includes(current) ? path : current));
