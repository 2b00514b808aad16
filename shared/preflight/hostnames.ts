import type { Draft } from '../spec/draft/draft.ts';
import type { HostFacts } from '../model/facts.ts';
import { hostname } from '../model/scalars.ts';
import { hostsTemplates } from '../templates/hosts.ts';
import { problem, type Problem } from '../problems/problem.ts';
import { type DraftFix, type HostCheck, refusal } from './check.ts';
import { duplicatesBy } from './duplicates.ts';
import { takenBy } from './taken-names.ts';

/**
 * Kubernetes identifies nodes by host name: each must be valid and unique (kubeadm requires a "unique hostname"), and none may be
 * the name of something else. Existing nodes keep the name that they have in the cluster.
 */
export const hostnames: HostCheck = {
  id: 'hostnames',
  name: { en: 'Host names', zh: '主机名' },
  // the plan keeps the cluster's names in them
  needs: { paths: hostsTemplates },
  run: (site) => {
    const { nodes } = site;
    const shared = [...duplicatesBy(nodes, (n) => n.hostname)];
    const others = new Set(shared.flatMap(([, same]) => same));
    return [
      ...shared.flatMap(([name, same]) =>
        same
          .slice(1)
          .map((n) =>
            refusal(problem('check.hostname-duplicate', { hostname: name, nodes: same.map((s) => s.name) }, { host: n.name })),
          ),
      ),
      ...nodes
        .filter((n) => !isName(n.hostname))
        .map((n) => refusal(problem('check.hostname-invalid', { hostname: n.hostname }, { host: n.name }))),
      ...nodes
        .filter((n) => n.identity === undefined && isName(n.hostname) && !others.has(n))
        .flatMap((n) => {
          const by = takenBy(site, n);
          return by === undefined
            ? []
            : [refusal(problem('check.hostname-taken', { hostname: n.hostname, by }, { host: n.name }))];
        }),
    ];
  },
  fix: (problems, draft, facts) => problems.flatMap((one) => namedAsItsNode(one, draft, facts)),
  byItself: ({ name: host, hostname: to, facts: { hostname: found } }) =>
    to === found.toLowerCase() ? undefined : { what: 'hostname', host, found, to },
};

/** The host gets the name of its node, unless another host has it. */
function namedAsItsNode({ host }: Problem, { nodes }: Draft, facts: ReadonlyMap<string, HostFacts>): DraftFix[] {
  const taken = [...facts].some(([name, fact]) => name !== host && fact.hostname.toLowerCase() === host);
  if (host === undefined || taken || !nodes.some(({ name }) => name === host)) return [];
  const change = (draft: Draft): Draft => ({
    ...draft,
    nodes: draft.nodes.map((node) => (node.name === host ? { ...node, hostname: host } : node)),
  });
  return [{ what: 'hostname', host, from: facts.get(host)?.hostname ?? '', to: host, change }];
}

const isName = (name: string): boolean => hostname.safeParse(name).success && name !== 'localhost';
