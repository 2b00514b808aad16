import type { HostFacts } from '../model/facts.ts';
import { layout } from '../model/layout.ts';

type Facts = Pick<HostFacts, 'resolver'>;

/** Whether pods can use a host's nameservers as they are: there is one, and none is the host itself. Unknown counts as yes. */
export const hasUsableNameservers = ({ resolver }: Facts): boolean =>
  resolver === undefined || (resolver.servers.length > 0 && resolver.loopback !== true);

/**
 * The resolv.conf for a node's pods. CoreDNS does not start without a nameserver, and exits on a forwarding loop: inside a pod, a
 * loopback address (such as that of the host's dnsmasq) is the pod itself. So such hosts get a separate file, whose content is
 * `content`. It has the other nameservers or, if there are none (as at many air-gapped sites), the node's address: that refuses
 * queries at once, and cluster names still resolve.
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
