import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { unmet } from '../../../../shared/problems/unmet.ts';
import { run } from '../../node/verbs.ts';
import type { Nodes } from './probe.ts';
import type { HealthProbe } from './probe.ts';

/** The hosts that have an address on a NIC, by their names in the spec. */
export async function holdersOf(nodes: Nodes, hosts: readonly string[], address: string, signal: AbortSignal): Promise<string[]> {
  const held = await Promise.all(
    hosts.map(async (host) => {
      const node = nodes.get(host);
      if (!node) return false;
      const [answer] = await node.ask([run(5, ['ip', '-o', '-4', 'address', 'show', 'to', `${address}/32`])], signal);
      return answer.output.includes(` ${address}/`);
    }),
  );
  return hosts.filter((_, i) => held[i]);
}

/**
 * Exactly one master has the VIP. Without one the API is unreachable; with two, requests go to either by chance
 * (split brain).
 */
export const singleVip =
  (nodes: Nodes, { address, hosts }: Extract<HealthCheck, { name: 'single-vip' }>): HealthProbe =>
  async (signal, saw) => {
    const holders = await holdersOf(nodes, hosts, address, signal);
    saw?.(`${address}: ${holders.join(', ')}`);
    if (holders.length === 1) return [];
    return [holders.length === 0 ? unmet('held-by-none', address) : unmet('held-by-several', `${address} ${holders.join(' ')}`)];
  };
