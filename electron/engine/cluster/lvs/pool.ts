import { directors } from '../../../../shared/components/endpoint/lvs/hosts.ts';
import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { unmet } from '../../../../shared/problems/unmet.ts';
import { run } from '../../node/verbs.ts';
import { concurrently } from '../../util/concurrently.ts';
import type { HealthProbe, Nodes } from '../health/probe.ts';

/** Checks that each LVS director (load balancer host) has every master as a backend. Returns the missing pairs. */
export const lvsPool =
  (nodes: Nodes, { service, hosts, masters }: Extract<HealthCheck, { name: 'lvs-pool' }>): HealthProbe =>
  async (signal, report) => {
    const missing = await concurrently(hosts, hosts.length, async (host) => {
      const [answer] = (await nodes.get(host)?.request([run(10, directors.probe.command)], signal)) ?? [];
      const pool = directors.backends(answer?.output ?? '', service) ?? [];
      report?.(`${host}: ${masters.filter((master) => pool.includes(master)).join(', ')}`);
      return masters.filter((master) => !pool.includes(master)).map((master) => unmet('not-in-pool', `${master}@${host}`));
    });
    return missing.flat();
  };
