import { z } from 'zod';
import type { SiteNode } from '../../cluster/site.ts';
import { resolveNetwork } from '../../components/chosen.ts';
import { barqueFiles } from '../../model/layout.ts';
import type { SystemAddressesResource } from '../../plan/resources/system-addresses.ts';
import { clusterDocument } from '../../templates/kubeadm.ts';
import { apiServerUrl, type RestartSite } from './restart.ts';

const withSans = z.object({ apiServer: z.object({ certSANs: z.array(z.string()) }) });

/**
 * The resources that give the system objects the site's addresses, on its `first` master.
 * @param id identifies the request, whose attempts do each stage once
 */
export function systemAddresses(
  site: RestartSite,
  nodes: readonly SiteNode[],
  id: string,
): Record<SystemAddressesResource['stage'], SystemAddressesResource> {
  const { spec, first, masters, unreachable } = site;
  const { namespaces, daemonSet } = resolveNetwork(spec.network.plugin);
  const document = clusterDocument({ spec, masters: [...masters, ...unreachable.filter(({ master }) => master)] });
  const resource = (stage: SystemAddressesResource['stage']): SystemAddressesResource => ({
    ...{ kind: 'system-addresses', stage, id, marker: `${barqueFiles.move}/${stage}` },
    server: apiServerUrl(site, first),
    endpoint: { address: spec.endpoint.address, port: spec.endpoint.port },
    certSans: withSans.safeParse(document).data?.apiServer.certSANs ?? [],
    nodes: nodes.map(({ hostname, nodeAddress }) => ({ hostname, nodeAddress })),
    namespaces: ['kube-system', ...namespaces],
    ...(daemonSet !== undefined && { cni: { namespace: namespaces[0] ?? 'kube-system', name: daemonSet } }),
  });
  return { update: resource('update'), finish: resource('finish') };
}
