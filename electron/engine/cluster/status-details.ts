import { parseBackupTime } from '../../../shared/cluster/backups/backup.ts';
import { findNewestSnapshot, scheduledBackupsQuery } from '../../../shared/cluster/backups/scheduled.ts';
import { findHolders } from '../../../shared/cluster/facts/addresses.ts';
import { etcdQuotaQuery, parseEtcdQuota } from '../../../shared/cluster/health/etcd-space.ts';
import type { ObservedSchedule, StatusInput } from '../../../shared/cluster/status.ts';
import { parseHostUsage, usageQuery } from '../../../shared/cluster/usage.ts';
import { resolveEndpoint } from '../../../shared/components/chosen.ts';
import { unitPath } from '../../../shared/model/layout.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { resolveNode } from '../../../shared/spec/resolve.ts';
import { scheduledBackups } from '../../../shared/templates/scheduled-backup.ts';
import type { Fleet } from '../hosts/fleet.ts';
import { type CommandResult, type PathState, run, statPaths } from '../node/verbs.ts';
import { probeEndpointHosts } from './endpoint-hosts.ts';
import type { Observation } from './observe.ts';
import { isControlPlane } from '../../../shared/spec/roles.ts';

type StatusDetails = Required<Pick<StatusInput, 'problems' | 'vipHolders' | 'endpointHosts' | 'scheduled' | 'quotas' | 'usages'>>;

/**
 * Collects the status details that an observation lacks: VIP holders, endpoint hosts (dedicated load balancers), scheduled
 * backups, etcd quotas and host usage. It asks the hosts while they are observed; an older etcd is then asked for its quota.
 */
export async function collectStatusDetails(
  spec: ClusterSpec,
  fleet: Fleet,
  observing: Promise<Observation>,
  signal: AbortSignal,
): Promise<StatusDetails> {
  const { virtualService, vip } = resolveEndpoint(spec.endpoint);
  const [observation, endpointHosts, nodes] = await Promise.all([
    observing,
    probeEndpointHosts([spec], fleet.nodes, signal),
    Promise.all(
      spec.nodes.map(async (nodeSpec) => {
        const { name, storage, master, etcd } = resolveNode(spec, nodeSpec);
        const node = fleet.nodes.get(name);
        const [usage, snapshots, [timer] = []] =
          (await node?.request(master || etcd ? masterRequests : workerRequests, signal)) ?? [];
        const directories = [storage.containerd, storage.kubelet, ...(etcd ? [storage.etcd] : [])];
        return { name, master, etcd, directories, usage, snapshots, timer };
      }),
    ),
  ]);
  const { facts } = observation;
  const masters = nodes.filter(({ master }) => master);
  const candidates = virtualService
    ? endpointHosts.map((host) => [host.name, host.facts] as const)
    : masters.map(({ name }) => [name, facts.get(name) ?? { cards: [] }] as const);
  const address = virtualService?.address ?? vip;
  return {
    vipHolders: address === undefined ? [] : findHolders(address, candidates),
    endpointHosts,
    scheduled: summarizeSchedule(nodes.filter(isControlPlane), observation),
    quotas: await queryQuotas(fleet, observation, signal),
    usages: new Map(
      nodes.map(({ name, usage, directories }) => {
        const own = facts.get(name);
        return [name, usage && own && parseHostUsage(usage.output, own, directories)];
      }),
    ),
    problems: [...fleet.unreachable],
  };
}

const workerRequests = [run(5, usageQuery)] as const;
const masterRequests = [...workerRequests, run(5, scheduledBackupsQuery), statPaths([unitPath(scheduledBackups.timer)])] as const;

interface MasterDetails {
  readonly name: string;
  /** The result of `scheduledBackupsQuery`. */
  readonly snapshots: CommandResult | undefined;
  readonly timer: PathState | undefined;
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
function summarizeSchedule(masters: readonly MasterDetails[], { facts, observed }: Observation): ObservedSchedule {
  const { newest, unknown } = findNewestSnapshot(new Map(masters.map(({ name, snapshots }) => [name, snapshots])), observed.at);
  // if the clock was set back by more than an hour since the timer was installed, its age is unknown
  const ages = masters
    .map(({ name, timer }) => (timer?.type === 'file' ? (facts.get(name)?.clockMs ?? NaN) - timer.changed * 1000 : NaN))
    .filter((age) => age >= -3_600_000);
  return {
    ...(newest && { latest: { host: newest.host, at: parseBackupTime(newest.name) } }),
    unknown,
    timerAge: ages.length === 0 ? undefined : Math.max(...ages),
  };
}
