import type { Problem } from '../../problems/problem.ts';
import { problem } from '../../problems/problem.ts';
import type { MonitorFields } from '../monitor-fields.ts';
import type { ObservedCluster } from '../operation.ts';
import type { Monitoring, Probe } from '../run/availability.ts';
import type { QueryResultLookup, HostQuery } from '../queries.ts';
import { kubectl } from '../../model/host-layout.ts';

const dns = 'kube-system/kube-dns';

/** The query that `planMonitoring` needs: each Service with its cluster IP and its first TCP port. */
export const servicesQuery = ({ first: firstMaster }: Pick<ObservedCluster, 'first'>): HostQuery => ({
  host: firstMaster.name,
  argv: [
    ...kubectl(firstMaster.layout, 'get', 'services', '--all-namespaces', '-o'),
    'jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name} {.spec.clusterIP} {.spec.ports[?(@.protocol=="TCP")].port}{"\\n"}{end}',
  ],
});

/**
 * Plans the availability probes for a run: the API through its endpoint, the cluster's DNS, and the Services that the request
 * names. `refused` has a blocker for each of those Services that does not exist.
 */
export function planMonitoring(
  { spec, workers, masters, first: firstMaster }: ObservedCluster,
  { services = [] }: MonitorFields,
  getQueryResult: QueryResultLookup,
): { readonly monitoring: Monitoring; readonly refused: readonly Problem[] } {
  const { status, output } = getQueryResult(servicesQuery({ first: firstMaster }));
  const listed = output.matchAll(/^(\S+) (\d{1,3}(?:\.\d{1,3}){3}) (\d{1,5})\b/gm);
  const found = new Map([...listed].map(([, name, address = '', port]) => [name, { address, port: Number(port) }]));
  const resolver = found.get(dns);
  const { address, port } = spec.endpoint;
  const probes: Probe[] = [
    { id: 'api', kind: 'api', address, port, path: '/api/v1/namespaces/kube-system' },
    ...(resolver
      ? [{ id: 'dns', kind: 'dns', ...resolver, port: 53, name: `kubernetes.default.svc.${spec.network.dnsDomain}` } as const]
      : []),
    ...[...new Set(services)].flatMap((name): Probe[] => {
      const service = found.get(name);
      return service ? [{ id: `Service ${name}`, kind: 'tcp', ...service }] : [];
    }),
  ];
  const from = [...workers.filter(({ etcd }) => !etcd), ...masters].map(({ name }) => name);
  return {
    monitoring: { probes, periodMs: 500, timeoutMs: 3000, from: [...new Set(from)], disruptiveSteps: [] },
    // a resumed run may find no API server
    refused:
      status === 0 ? services.filter((name) => !found.has(name)).map((name) => problem('monitor.no-service', { name })) : [],
  };
}
