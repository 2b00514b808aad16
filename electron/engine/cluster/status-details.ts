import { parseBackupTime } from '../../../shared/cluster/backups/backup.ts';
import { findNewestSnapshot, scheduledBackupsQuery } from '../../../shared/cluster/backups/scheduled.ts';
import { etcdQuotaQuery, parseEtcdQuota } from '../../../shared/cluster/health/etcd-space.ts';
import type { ObservedSchedule, StatusInput } from '../../../shared/cluster/status.ts';
import { parseHostUsage, usageQuery } from '../../../shared/cluster/usage.ts';
import { resolveEndpoint } from '../../../shared/components/chosen.ts';
import { unitPath } from '../../../shared/model/layout.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { resolveNode } from '../../../shared/spec/resolve.ts';
import { scheduledBackups } from '../../../shared/templates/scheduled-backup.ts';
import type { Fleet } from '../hosts/fleet.ts';
import type { Node } from '../node/node.ts';
import { type CommandResult, run, statPaths } from '../node/verbs.ts';
import { probeEndpointHosts } from './endpoint-hosts.ts';
import { findAddressHolders, queryAddress } from './health/single-vip.ts';
import type { Observation } from './observe.ts';

type StatusDetails = Required<Pick<StatusInput, 'problems' | 'vipHolders' | 'endpointHosts' | 'scheduled' | 'quotas' | 'usages'>>;

/**
 * Collects the status details that `observation` lacks: VIP holders, endpoint hosts (dedicated load balancers), scheduled
 * backups, etcd quotas and host usage. It takes one round trip per node; an older etcd needs a second one for its quota.
 */
export async function collectStatusDetails(
  spec: ClusterSpec,
  fleet: Fleet,
  observation: Observation,
  signal: AbortSignal,
): Promise<StatusDetails> {
  const { virtualService, vip } = resolveEndpoint(spec.endpoint);
  const endpointHosts = await probeEndpointHosts([spec], fleet.nodes, signal);
  const nodes = await Promise.all(
    spec.nodes.map(async (nodeSpec) => {
      const { name, storage, master } = resolveNode(spec, nodeSpec);
      const [node, facts] = [fleet.nodes.get(name), observation.facts.get(name)];
      const details = node && (await (master ? queryMaster(node, vip, signal) : queryWorker(node, signal)));
      const directories = [storage.containerd, storage.kubelet, ...(master ? [storage.etcd] : [])];
      return { ...details, name, master, usage: details && facts && parseHostUsage(details.usageOutput, facts, directories) };
    }),
  );
  const endpointHostNames = endpointHosts.map(({ name }) => name);
  return {
    vipHolders: virtualService
      ? await findAddressHolders(fleet.nodes, endpointHostNames, virtualService.address, signal)
      : nodes.flatMap(({ name, holdsVip }) => (holdsVip ? [name] : [])),
    endpointHosts,
    scheduled: summarizeSchedule(
      nodes.filter(({ master }) => master),
      observation.observed.at,
    ),
    quotas: await queryQuotas(fleet, observation, signal),
    usages: new Map(nodes.map(({ name, usage }) => [name, usage])),
    problems: [...fleet.unreachable],
  };
}

interface MasterDetails {
  readonly holdsVip?: boolean;
  /** The result of `scheduledBackupsQuery`. */
  readonly snapshots?: CommandResult;
  /** The age of the backup timer in ms, by the master's own clock; NaN without a timer. */
  readonly timerAge?: number;
}

interface NodeDetails extends MasterDetails {
  readonly usageOutput: string;
}

async function queryWorker(node: Node, signal: AbortSignal): Promise<NodeDetails> {
  const [{ output }] = await node.request([run(5, usageQuery)], signal);
  return { usageOutput: output };
}

async function queryMaster(node: Node, vip: string | undefined, signal: AbortSignal): Promise<NodeDetails> {
  const [usage, snapshots, [timer], clock, ...vipResults] = await node.request(
    [
      run(5, usageQuery),
      run(5, scheduledBackupsQuery),
      statPaths([unitPath(scheduledBackups.timer)]),
      run(5, ['date', '+%s']),
      ...(vip === undefined ? [] : [queryAddress(vip)]),
    ],
    signal,
  );
  const timerAge = timer?.type === 'file' ? (Number(clock.output) - timer.changed) * 1000 : NaN;
  return { usageOutput: usage.output, snapshots, timerAge, holdsVip: vipResults.includes(true) };
}

/** Queries the backend quota of the etcd members whose status does not include it. */
async function queryQuotas({ nodes }: Fleet, { observed }: Observation, signal: AbortSignal): Promise<StatusDetails['quotas']> {
  const pending = observed.hosts
    .filter(({ etcd }) => etcd !== undefined && etcd.quota === undefined)
    .map(async ({ host }) => {
      const node = nodes.get(host);
      const [answer] = (await node?.request([run(5, etcdQuotaQuery(node.layout))], signal)) ?? [];
      return [host, parseEtcdQuota(answer?.output ?? '')] as const;
    });
  return new Map(await Promise.all(pending));
}

/** Finds the newest scheduled etcd snapshot on these masters, and the age of the oldest timer. */
function summarizeSchedule(masters: readonly (MasterDetails & { readonly name: string })[], now: number): ObservedSchedule {
  const { newest, unknown } = findNewestSnapshot(new Map(masters.map(({ name, snapshots }) => [name, snapshots])), now);
  // if the clock was set back by more than an hour since the timer was installed, its age is unknown
  const ages = masters.map(({ timerAge = NaN }) => timerAge).filter((age) => age >= -3_600_000);
  return {
    ...(newest && { latest: { host: newest.host, at: parseBackupTime(newest.name) } }),
    unknown,
    timerAge: ages.length === 0 ? undefined : Math.max(...ages),
  };
}
