import type { HostFacts } from '../model/facts.ts';
import { layout } from '../model/layout.ts';

type Facts = Pick<HostFacts, 'resolver'>;

/** Whether pods can use a host's resolv.conf: it has a nameserver, and no loopback address. True if the file was not read. */
export const hasUsableNameservers = ({ resolver }: Facts): boolean =>
  resolver === undefined || (resolver.servers.length > 0 && resolver.loopback !== true);

/**
 * The resolv.conf for a node's pods. CoreDNS does not start without a nameserver, and exits on a forwarding loop: inside a pod, a
 * loopback address (such as that of the host's dnsmasq) is the pod itself. Such hosts get a separate file (`content`) with
 * the other nameservers. If there are none (as in many air-gapped networks), it has the node's address: the node refuses
 * external queries (as fast as its ICMP rate limit allows), and cluster names still resolve.
 */
export const podResolvConf = ({ facts, nodeAddress }: { readonly facts: Facts; readonly nodeAddress: string }) =>
  hasUsableNameservers(facts)
    ? { path: facts.resolver?.path ?? '/etc/resolv.conf' }
    : { path: `${layout.config}/resolv.conf`, content: renderResolvConf(facts, nodeAddress) };

function renderResolvConf({ resolver }: Facts, nodeAddress: string): string {
  const { servers = [], search = [] } = resolver ?? {};
  // without a server, search domains would only make every answer slower
  if (servers.length === 0) return `nameserver ${nodeAddress}\n`;
  return [...(search.length > 0 ? [`search ${search.join(' ')}`] : []), ...servers.map((one) => `nameserver ${one}`), ''].join(
    '\n',
  );
}
