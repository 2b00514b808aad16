import type { SiteNode } from '../cluster/site.ts';
import { problem } from '../problems/problem.ts';
import { blocker, type Finding, refusal, warning, type HostCheck } from './check.ts';

/** With a larger difference, new certificates may not be valid yet on a host, or tokens may have expired there. */
const blockerMs = 60_000;
/**
 * Beyond this, the credentials of joining nodes have expired on the hosts (they are valid for 20 minutes), or no certificate is valid there yet
 * (they begin a day before): nobody can accept that.
 */
const isHopeless = (ms: number): boolean => ms > 15 * 60_000 || ms < -23 * 3_600_000;
/** etcd warns about a difference of one second between members. */
const warningMs = 1_000;

const seconds = (ms: number) => Math.round(ms / 100) / 10;

/**
 * Clocks: if all hosts agree with each other and differ from the operator's machine, that machine's clock is wrong. A single host
 * that differs from the median of all hosts is wrong itself.
 */
export const clock: HostCheck = {
  id: 'clock',
  name: { en: 'Clocks', zh: '时钟' },
  run: ({ spec, nodes }) => {
    // existing nodes need no credentials, and a deployment may set the clocks itself
    const needsClock = ({ identity }: SiteNode) => identity === undefined && spec.time.source === 'host';
    const skews = nodes.map((n) => n.facts.skewMs).sort((a, b) => a - b);
    const median = skews[Math.floor((skews.length - 1) / 2)] ?? 0;
    const operator =
      Math.abs(median) >= blockerMs
        ? [
            (isHopeless(median) && nodes.some(needsClock) ? refusal : blocker)(
              problem('check.operator-clock', { seconds: seconds(median), limit: blockerMs / 1000, hosts: nodes.length }),
            ),
          ]
        : [];
    const hosts = nodes.flatMap((n): Omit<Finding, 'check'>[] => {
      const off = n.facts.skewMs - median;
      if (Math.abs(off) < warningMs) return [];
      const found = problem('check.clock', { seconds: seconds(off), limit: blockerMs / 1000 }, { host: n.name });
      if (isHopeless(n.facts.skewMs) && needsClock(n)) return [refusal(found)];
      return [Math.abs(off) >= blockerMs ? blocker(found) : warning(found)];
    });
    return [...operator, ...hosts];
  },
  remedy: ({ code }) => (code === 'check.clock' ? ['timedatectl set-ntp true', 'timedatectl status'] : []),
};
