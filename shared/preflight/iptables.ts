import { problem } from '../problems/problem.ts';
import { type HostCheck, warning } from './check.ts';

/**
 * Warns of DROP rules in the inactive iptables back end (legacy or nft), and of early nft versions (kubernetes#82361). Either
 * back end alone works, since kube-proxy uses the host's.
 */
export const iptables: HostCheck = {
  id: 'iptables',
  name: { en: 'iptables backend', zh: 'iptables 后端' },
  run: ({ nodes }) =>
    nodes.flatMap(({ name: host, facts }) => {
      if (facts.iptables === undefined) return [];
      // `hiddenDrops`: the number of DROP rules and policies in the other back end
      const { version, backEnd: used, hiddenDrops: drops } = facts.iptables;
      const other = used === 'nft' ? 'legacy' : 'nft';
      return [
        ...(drops > 0 ? [problem('check.iptables-mixed', { used, other, drops }, { host })] : []),
        ...(used === 'nft' && /^1\.8\.[0-2]$/.test(version) ? [problem('check.iptables-old', { version }, { host })] : []),
      ].map(warning);
    }),
};
