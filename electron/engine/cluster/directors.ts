import { type Director, siteNode } from '../../../shared/cluster/site.ts';
import { ipvsName, ipvsServices, ipvsTable } from '../../../shared/components/endpoint/lvs/ipvs.ts';
import type { HealthCheck } from '../../../shared/plan/resources/health-check.ts';
import { directorQuery } from '../../../shared/preflight/directors.ts';
import { unmet } from '../../../shared/problems/unmet.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { directorRows } from '../../../shared/spec/directors.ts';
import { probeWith } from '../node/facts.ts';
import { run } from '../node/verbs.ts';
import { concurrently } from '../util/concurrently.ts';
import type { HealthProbe, Nodes } from './health/probe.ts';

/** Fails if the kernel has no IPVS. It loads no module. */
const table = run(10, ['sh', '-c', `cat ${ipvsTable} 2>/dev/null || modprobe --dry-run --all ip_vs ip_vs_rr`]);

/**
 * Probes the connected directors of a spec and of earlier ones. Changes nothing.
 * @param addresses those that should be unused; a host waits a second for each
 * @throws {ProblemError} as `Node.ask`
 */
export async function observeDirectors(
  [spec, ...formerly]: readonly [ClusterSpec, ...ClusterSpec[]],
  nodes: Nodes,
  signal: AbortSignal,
  addresses: readonly string[] = [],
): Promise<Director[]> {
  const rows = directorRows(spec, ...formerly);
  const found = await concurrently(rows, Math.max(1, rows.length), async (row): Promise<Director[]> => {
    const node = nodes.get(row.name);
    if (node === undefined) return [];
    const { facts, answers } = await probeWith(node, { ...directorQuery, addresses }, [table], signal);
    const [{ status, output }] = answers;
    return [{ ...siteNode(spec, row, facts), services: status === 0 ? ipvsServices(output) : undefined }];
  });
  return found.flat();
}

export const lvsPool =
  (nodes: Nodes, { service, hosts, masters }: Extract<HealthCheck, { name: 'lvs-pool' }>): HealthProbe =>
  async (signal, saw) => {
    const missing = await concurrently(hosts, hosts.length, async (host) => {
      const [answer] = (await nodes.get(host)?.ask([table], signal)) ?? [];
      const pool = ipvsServices(answer?.output ?? '').get(ipvsName(service)) ?? [];
      saw?.(`${host}: ${masters.filter((master) => pool.includes(master)).join(', ')}`);
      return masters.filter((master) => !pool.includes(master)).map((master) => unmet('not-in-pool', `${master}@${host}`));
    });
    return missing.flat();
  };
