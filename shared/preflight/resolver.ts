import { podResolvConf, hasUsableNameservers } from '../templates/resolver.ts';
import type { HostCheck } from './check.ts';

/**
 * CoreDNS does not start on a host without nameservers that pods can reach. This check never fails: it only announces that the
 * deployment will write a separate resolv.conf for pods on such a host.
 */
export const resolver: HostCheck = {
  id: 'resolver',
  name: { en: 'Nameservers', zh: 'DNS 服务器' },
  run: () => [],
  autoFix: (node) =>
    hasUsableNameservers(node.facts)
      ? undefined
      : { what: 'resolver', host: node.name, found: node.facts.resolver?.path ?? '', to: podResolvConf(node).path },
};
