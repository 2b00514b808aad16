import { problem } from '../problems/problem.ts';
import { podResolvConf, hasUsableNameservers } from '../templates/resolver.ts';
import { type HostCheck, warning } from './check.ts';

/** The kubelet and glibc ignore further nameservers. */
const maxNameservers = 3;

/**
 * Warns of nameservers that pods would wait for, once for all hosts with the same ones. A host without nameservers that pods can
 * reach is no finding: CoreDNS would not start there, so the deployment writes a separate resolv.conf for its pods.
 */
export const resolver: HostCheck = {
  id: 'resolver',
  name: { en: 'Nameservers', zh: 'DNS 服务器' },
  run: ({ nodes }) => {
    const causes = new Map<string, { servers: string[]; others: string[]; hosts: string[]; search: string[] }>();
    for (const { name, facts } of nodes) {
      const { servers: listed = [], silent = [], search = [] } = facts.resolver ?? {};
      const used = new Set(listed.slice(0, maxNameservers));
      const servers = [...used].filter((server) => silent.includes(server)).sort();
      if (servers.length === 0) continue;
      const others = [...used].filter((server) => !servers.includes(server));
      const key = `${servers.join()} ${others.length > 0}`;
      const known = causes.get(key) ?? { others: [], hosts: [], search: [] };
      causes.set(key, {
        servers,
        others: [...new Set([...known.others, ...others])],
        hosts: [...known.hosts, name],
        search: [...new Set([...known.search, ...search])],
      });
    }
    return [...causes.values()].map((params) => warning(problem('check.silent-nameserver', params)));
  },
  autoFix: (node) =>
    hasUsableNameservers(node.facts)
      ? undefined
      : { what: 'resolver', host: node.name, found: node.facts.resolver?.path ?? '', to: podResolvConf(node).path },
};
