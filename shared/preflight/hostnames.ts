import type { Draft } from '../spec/draft/draft.ts';
import type { HostFacts } from '../model/facts.ts';
import { hostname } from '../model/scalars.ts';
import { hostsTemplates } from '../templates/hosts.ts';
import { problem, type Problem } from '../problems/problem.ts';
import { type DraftFix, type HostCheck, refusal } from './check.ts';
import { duplicatesBy } from './duplicates.ts';
import { isExistingNode } from './joined.ts';
import { findNameConflict } from './taken-names.ts';

/**
 * Kubernetes identifies nodes by host name: each must be valid and unique (kubeadm requires a "unique hostname"), and none may
 * shadow a name in use, such as localhost or an image registry. Existing nodes keep the name that they have in the cluster.
 */
export const hostnames: HostCheck = {
  id: 'hostnames',
  name: { en: 'Host names', zh: '主机名' },
  // the plan adds the cluster's names to these files
  needs: { paths: hostsTemplates },
  run: (site) => {
    const { nodes } = site;
    const duplicates = [...duplicatesBy(nodes, (node) => node.hostname)];
    const duplicateNodes = new Set(duplicates.flatMap(([, group]) => group));
    return [
      ...duplicates.flatMap(([name, group]) =>
        group
          .slice(1)
          .map((node) =>
            refusal(
              problem('check.hostname-duplicate', { hostname: name, nodes: group.map((s) => s.name) }, { host: node.name }),
            ),
          ),
      ),
      ...nodes
        .filter((node) => !isValidHostname(node.hostname))
        .map((node) => refusal(problem('check.hostname-invalid', { hostname: node.hostname }, { host: node.name }))),
      ...nodes
        .filter((node) => !isExistingNode(node) && isValidHostname(node.hostname) && !duplicateNodes.has(node))
        .flatMap((node) => {
          const by = findNameConflict(site, node);
          return by === undefined
            ? []
            : [refusal(problem('check.hostname-taken', { hostname: node.hostname, by }, { host: node.name }))];
        }),
    ];
  },
  fix: (problems, draft, facts) => problems.flatMap((one) => renameToNodeName(one, draft, facts)),
  autoFix: ({ name: host, hostname: to, facts: { hostname: found } }) =>
    to === found.toLowerCase() ? undefined : { what: 'hostname', host, found, to },
};

/** Offers to set the host name to the node's name in the spec, unless another host already has that host name. */
function renameToNodeName({ host }: Problem, { nodes }: Draft, facts: ReadonlyMap<string, HostFacts>): DraftFix[] {
  const taken = [...facts].some(([name, fact]) => name !== host && fact.hostname.toLowerCase() === host);
  if (host === undefined || taken || !nodes.some(({ name }) => name === host)) return [];
  const change = (draft: Draft): Draft => ({
    ...draft,
    nodes: draft.nodes.map((node) => (node.name === host ? { ...node, hostname: host } : node)),
  });
  return [{ what: 'hostname', host, from: facts.get(host)?.hostname ?? '', to: host, change }];
}

const isValidHostname = (name: string): boolean => hostname.safeParse(name).success && name !== 'localhost';
