import { whyNotTried } from '../model/neighbours.ts';
import { problem } from '../problems/problem.ts';
import { type Gap, gapsOf } from './connectivity/check.ts';
import { blocker, type Check, warning } from './check.ts';

/** The most pairs that a finding names. */
const most = 50;

const flowsOf = (gaps: readonly Gap[]) => [...new Set(gaps.map(({ flow }) => flow))];

function pairsOf(gaps: readonly Gap[]): string[] {
  const all = [
    ...new Set(gaps.flatMap(({ from, to, found }) => to.map((one) => `${from} → ${one}${found ? ` (${found})` : ''}`))),
  ];
  return all.length > most ? [...all.slice(0, most), `… (+${all.length - most})`] : all;
}

function failure(flow: string, between: readonly string[]) {
  const [kind, size] = flow.split(' ');
  if (kind === 'name') return warning(problem('check.name-elsewhere', { between }));
  if (kind === 'MTU') return warning(problem('check.large-packets', { bytes: Number(size), between }));
  // the others are answered by ICMP, which some networks keep back
  return (kind === 'TCP' ? blocker : warning)(problem('check.connections', { flow, between }));
}

/** Every node reaches every other one by all that the cluster needs. What could not be tried is said too. */
export const connections: Check = {
  id: 'connections',
  name: { en: 'Connections between nodes', zh: '节点之间的连接' },
  run: (site) => {
    const gaps = gapsOf(site);
    const failed = gaps.filter(({ outcome }) => outcome === 'failed');
    return [
      ...flowsOf(failed).map((flow) => failure(flow, pairsOf(failed.filter((gap) => gap.flow === flow)))),
      ...whyNotTried.flatMap((why) => {
        const left = gaps.filter(({ outcome }) => outcome === why);
        // every node of a sound cluster listens, so only the matrix shows that
        if (left.length === 0 || why === 'listens') return [];
        return warning(problem('check.connections-not-tried', { why, flows: flowsOf(left), between: pairsOf(left) }));
      }),
    ];
  },
};
