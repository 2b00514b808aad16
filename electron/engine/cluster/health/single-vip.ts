import type { Proof } from '../../../../shared/plan/resources/proof.ts';
import { amiss } from '../../../../shared/problems/amiss.ts';
import { run } from '../../node/verbs.ts';
import type { Nodes } from './look.ts';
import type { Look } from './look.ts';

/** The hosts that have an address on a network card, by their names in the spec. */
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
 * Exactly one master has the virtual address. Without one the API is unreachable; with two, requests go to either by chance
 * (split brain).
 */
export const singleVip =
  (nodes: Nodes, { address, hosts }: Extract<Proof, { name: 'single-vip' }>): Look =>
  async (signal, saw) => {
    const holders = await holdersOf(nodes, hosts, address, signal);
    saw?.(`${address}: ${holders.join(', ')}`);
    if (holders.length === 1) return [];
    return [holders.length === 0 ? amiss('held-by-none', address) : amiss('held-by-several', `${address} ${holders.join(' ')}`)];
  };
