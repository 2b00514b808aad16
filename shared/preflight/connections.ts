import { notTriedReasons } from '../model/connectivity.ts';
import { problem } from '../problems/problem.ts';
import { type Gap, findGaps } from './connectivity/check.ts';
import { blocker, type Check, warning } from './check.ts';

const maxPairs = 50;

const listFlows = (gaps: readonly Gap[]) => [...new Set(gaps.map(({ flow }) => flow))];

/** Formats node pairs as `a → b`. A gap is a failed or untested connection; `found` is a wrongly resolved address. */
function formatPairs(gaps: readonly Gap[]): string[] {
  const all = [
    ...new Set(gaps.flatMap(({ from, to, found }) => to.map((one) => `${from} → ${one}${found ? ` (${found})` : ''}`))),
  ];
  return all.length > maxPairs ? [...all.slice(0, maxPairs), `… (+${all.length - maxPairs})`] : all;
}

/** @param flow what was tested: a protocol and port, `MTU` and a packet size, or `name` for name resolution */
function failureFinding(flow: string, between: readonly string[]) {
  const [kind, size, family] = flow.split(' ');
  // a node's host name resolves to a wrong address
  if (kind === 'name') return warning(problem('check.name-elsewhere', { between }));
  if (kind === 'MTU')
    return warning(
      problem('check.large-packets', {
        bytes: Number(size),
        between: family ? between.map((pair) => `${pair} ${family}`) : between,
      }),
    );
  if (kind === 'IPv6' || kind === 'NDP') return blocker(problem('check.ipv6-unreachable', { between }));
  // the other protocols are answered by ICMP, which some networks drop
  return (kind === 'TCP' ? blocker : warning)(problem('check.connections', { flow, between }));
}

/**
 * Every node reaches every other one on all ports and protocols that the cluster needs. Untested connections are reported too.
 */
export const connections: Check = {
  id: 'connections',
  name: { en: 'Connections between nodes', zh: '节点之间的连接' },
  run: (site) => {
    const gaps = findGaps(site);
    const failed = gaps.filter(({ outcome }) => outcome === 'failed');
    return [
      ...listFlows(failed).map((flow) => failureFinding(flow, formatPairs(failed.filter((gap) => gap.flow === flow)))),
      ...notTriedReasons.flatMap((reason) => {
        const untested = gaps.filter(({ outcome }) => outcome === reason);
        // `listens`: a process already uses the port. That is normal in a running cluster, so it is no finding
        if (untested.length === 0 || reason === 'listens') return [];
        return warning(
          problem('check.connections-not-tried', { why: reason, flows: listFlows(untested), between: formatPairs(untested) }),
        );
      }),
    ];
  },
};
