import type { HostFacts } from '../../model/facts.ts';
import type { FactsQuery } from './query.ts';
import { sectionLines, oneLine, type Sections, wholeNumber } from './sections.ts';

/** Security agents that can block binaries, by their systemd service names. */
const knownAgents = {
  aegis: 'Alibaba Cloud Security Center',
  cbagentd: 'Carbon Black Cloud',
  ds_agent: 'Trend Micro Deep Security',
  ElasticEndpoint: 'Elastic Defend',
  'elkeid-agent': 'Elkeid',
  'falcon-sensor': 'CrowdStrike Falcon',
  hostguard: 'Huawei Cloud HSS',
  kesl: 'Kaspersky Endpoint Security',
  mdatp: 'Microsoft Defender',
  sentinelone: 'SentinelOne',
  'sophos-spl': 'Sophos Protection',
  traps_pmd: 'Cortex XDR',
};

type SyncLatency = Pick<HostFacts, 'syncMs' | 'syncOutcome'>;
type NewHostFacts = Pick<HostFacts, 'pageBytes' | 'missingKernelOptions' | 'securityAgents' | 'iptables' | 'expiring'> &
  SyncLatency;

/**
 * Parses the facts that are collected only on a host without a cluster, from the sections of the probe's output.
 * @param now the time on the host's clock, in ms since the epoch
 */
export function parseNewHostFacts(sections: Sections, { accounts = [] }: FactsQuery, now: number): NewHostFacts {
  const pageBytes = wholeNumber(oneLine(sections.get('page-size')));
  const services = new Set(sectionLines(sections, 'services').map((line) => oneLine(line).split(' ')[0]));
  const securityAgents = Object.entries(knownAgents).flatMap(([unit, name]) => (services.has(`${unit}.service`) ? [name] : []));
  const expiring = accounts
    .map((user) => ({ user, days: daysLeft(sectionLines(sections, `account:${user}`), now) }))
    .filter(({ days }) => Number.isFinite(days));
  return {
    ...(pageBytes > 0 && { pageBytes }),
    ...(securityAgents.length > 0 && { securityAgents }),
    ...(expiring.length > 0 && { expiring }),
    ...parseKernelOptions(sections),
    ...parseIptables(sections),
    ...(sections.has('synced-writes') && parseSyncLatency(sectionLines(sections, 'synced-writes').map(oneLine).join('\n'))),
  };
}

/** The kernel options that kubeadm's SystemVerification requires. */
const kernelOptions = [
  ...['NAMESPACES', 'NET_NS', 'PID_NS', 'IPC_NS', 'UTS_NS', 'CPUSETS', 'MEMCG', 'FAIR_GROUP_SCHED', 'INET', 'EXT4_FS', 'PROC_FS'],
  ...['NETFILTER_XT_TARGET_REDIRECT', 'NETFILTER_XT_MATCH_COMMENT'],
].map((name) => `CONFIG_${name}`);

function parseKernelOptions(sections: Sections): Pick<HostFacts, 'missingKernelOptions'> {
  // older kernels call the REDIRECT option CONFIG_IP_NF_TARGET_REDIRECT
  const enabled = sectionLines(sections, 'kernel-options').map((line) =>
    line.replace(/=.*/s, '').replace('IP_NF_', 'NETFILTER_XT_'),
  );
  return enabled.length === 0 ? {} : { missingKernelOptions: kernelOptions.filter((option) => !enabled.includes(option)) };
}

/** Days until the account or its password expires, from `chage -l`; infinite if neither does. */
function daysLeft(lines: readonly string[], now: number): number {
  const days = lines.map((line) => {
    const [, end = ''] = /^(?:Password|Account) expires\s+: (.{1,40})$/.exec(line) ?? [];
    if (end === 'password must be changed') return 0;
    return /^\w{3} \d\d, \d{4}$/.test(end) ? Math.ceil((Date.parse(`${end} UTC`) - now) / 86_400_000) : Infinity;
  });
  return Math.max(0, Math.min(...days));
}

/** iptables before 1.8 has only one back end, and does not print its name. */
function parseIptables(sections: Sections): Pick<HostFacts, 'iptables'> {
  const [, version, nft] = /^iptables v([\d.]{1,12})( \(nf_tables\))?/.exec(oneLine(sections.get('iptables'))) ?? [];
  // DROP rules and policies in the other back end (legacy or nft), which this iptables does not list
  const hiddenDrops = wholeNumber(oneLine(sections.get('other-iptables')));
  return version === undefined ? {} : { iptables: { version, backEnd: nft === undefined ? 'legacy' : 'nft', hiddenDrops } };
}

/** The probe has one second for 50 writes. */
const unfinishedSyncMs = 1000 / 50;

/** The latency of a synced write, from dd's summary and the status of `timeout`. */
function parseSyncLatency(output: string): SyncLatency {
  const writes = wholeNumber(/^(\d+)\+\d+ records out$/m.exec(output)?.[1]);
  const seconds = / copied, (\d{1,4}(?:\.\d{1,12})?) s/.exec(output)?.[1];
  if (writes > 0 && seconds !== undefined) return { syncMs: Math.round((Number(seconds) * 10_000) / writes) / 10 };
  return /^status 124$/m.test(output) ? { syncMs: unfinishedSyncMs, syncOutcome: 'unfinished' } : { syncOutcome: 'failed' };
}
