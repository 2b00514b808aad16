import { endpointOf } from '../../../shared/components/chosen.ts';
import { type ClusterStatus, isWorking, type Seen, type SeenSchedule, statusIn } from '../../../shared/cluster/status.ts';
import { unitPath } from '../../../shared/model/layout.ts';
import { timeOf } from '../../../shared/operations/backup/backup.ts';
import { scheduledIn, scheduledQuery } from '../../../shared/operations/backup/scheduled.ts';
import { etcdQuotaIn, etcdQuotaQuery } from '../../../shared/cluster/health/etcd-space.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { resolveNode } from '../../../shared/spec/resolve.ts';
import { scheduledBackups } from '../../../shared/templates/scheduled-backup.ts';
import { listBackups } from '../workspace/backups/backups.ts';
import { isUserCertificate } from '../../../shared/model/pki-names.ts';
import { summariesOf } from './certificates/summaries.ts';
import { savedCertificates } from './material/cluster-material.ts';
import { recordOf } from './record.ts';
import { withoutFaulty } from '../hosts/faulty-hosts.ts';
import type { Fleet } from '../hosts/fleet.ts';
import { paths, run } from '../node/verbs.ts';
import { type Observation, observeCluster } from './observe.ts';
import { holdersOf } from './health/single-vip.ts';
import { skippedInLatest } from '../workspace/journal/skips.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { usageOf, usageQuery } from '../../../shared/cluster/usage.ts';
import { conditionOf, noteStarted } from '../workspace/condition.ts';
import { observeDirectors } from './directors.ts';

/**
 * Asks for the state of the cluster once; changes nothing and does not wait. A host that is lost in between counts as not
 * reached.
 * @throws {ProblemError} `cluster.identity-unknown`
 */
export async function statusOf(
  workspace: Workspace,
  spec: ClusterSpec,
  fleet: Fleet,
  signal: AbortSignal,
): Promise<ClusterStatus> {
  // before the hosts are asked: a shutdown may end meanwhile. A damaged run must not hide the status.
  const condition = await conditionOf(workspace).catch(() => undefined);
  const [sight] = await withoutFaulty(fleet, new Set(fleet.nodes.keys()), (hosts) => seenBy(spec, hosts, signal));
  const { look, vipHolders, directors, scheduled, quotas, usages, problems } = sight;
  const expires = await firstToExpire(workspace, spec);
  const status = statusIn(spec, workspace.cluster.uid, {
    record: await recordOf(workspace, look),
    observed: look.observed,
    vipHolders,
    directors,
    problems,
    skipped: [...(await skippedInLatest(workspace))],
    mounts: new Map([...look.facts].map(([host, { mounts }]) => [host, mounts])),
    backups: (await listBackups(workspace)).map(({ name, kubeSystem }) => ({ name, at: timeOf(name), kubeSystem })),
    scheduled,
    quotas,
    usages,
    ...(expires && { expires }),
  });
  if (condition?.kind !== 'shut-down' || !isWorking(status.state)) return { ...status, ...(condition && { condition }) };
  // a read-only workspace has a status too
  await noteStarted(workspace).catch(() => undefined);
  return status;
}

/** Of the certificates in the workspace that a renewal renews. */
async function firstToExpire(workspace: Workspace, spec: ClusterSpec): Promise<ClusterStatus['expires']> {
  const leaves = summariesOf(spec, await savedCertificates(workspace)).filter(
    ({ name, authority }) => !authority && !isUserCertificate(name),
  );
  const [first] = leaves.sort((a, b) => Date.parse(a.notAfter) - Date.parse(b.notAfter));
  if (first === undefined) return undefined;
  const { name, host, notBefore, notAfter } = first;
  return { certificate: name, ...(host !== undefined && { host }), from: notBefore, until: notAfter };
}

interface Sight extends Required<Pick<Seen, 'problems' | 'vipHolders' | 'directors' | 'scheduled' | 'quotas' | 'usages'>> {
  readonly look: Observation;
}

async function seenBy(spec: ClusterSpec, fleet: Fleet, signal: AbortSignal): Promise<Sight> {
  const { virtualService, virtualAddress = virtualService?.address } = endpointOf(spec.endpoint);
  const masters = spec.nodes.filter((row) => resolveNode(spec, row).master).map(({ name }) => name);
  const look = await observeCluster(spec, fleet, signal);
  const directors = await observeDirectors([spec], fleet.nodes, signal);
  const candidates = virtualService ? directors.map(({ name }) => name) : masters;
  const vipHolders = virtualAddress === undefined ? [] : await holdersOf(fleet.nodes, candidates, virtualAddress, signal);
  const scheduled = await scheduledOn(fleet, masters, look.observed.at, signal);
  const quotas = await quotasOn(fleet, look, signal);
  const usages = await usagesOn(spec, fleet, look, signal);
  return { look, vipHolders, directors, scheduled, quotas, usages, problems: [...fleet.unreachable] };
}

async function usagesOn(
  spec: ClusterSpec,
  { nodes }: Fleet,
  { facts }: Observation,
  signal: AbortSignal,
): Promise<Sight['usages']> {
  const asked = spec.nodes.map(async (row) => {
    const [answer] = (await nodes.get(row.name)?.ask([run(5, usageQuery)], signal)) ?? [];
    const { storage, master } = resolveNode(spec, row);
    const directories = [storage.containerd, storage.kubelet, ...(master ? [storage.etcd] : [])];
    const known = facts.get(row.name);
    return [row.name, answer && known && usageOf(answer.output, known, directories)] as const;
  });
  return new Map(await Promise.all(asked));
}

/** The quotas of the members whose status has none. */
async function quotasOn({ nodes }: Fleet, { observed }: Observation, signal: AbortSignal): Promise<Sight['quotas']> {
  const asked = observed.hosts
    .filter(({ etcd }) => etcd !== undefined && etcd.quota === undefined)
    .map(async ({ host }) => {
      const [answer] = (await nodes.get(host)?.ask([run(5, etcdQuotaQuery)], signal)) ?? [];
      return [host, etcdQuotaIn(answer?.output ?? '')] as const;
    });
  return new Map(await Promise.all(asked));
}

/** The newest snapshot that these masters have made by themselves, and the age of their timers by their own clocks. */
async function scheduledOn(
  { nodes }: Fleet,
  masters: readonly string[],
  now: number,
  signal: AbortSignal,
): Promise<SeenSchedule> {
  const answers = await Promise.all(
    masters.map(async (host) => {
      const questions = [run(5, scheduledQuery), paths([unitPath(scheduledBackups.timer)]), run(5, ['date', '+%s'])] as const;
      const [listed, files, clock] = (await nodes.get(host)?.ask(questions, signal)) ?? [];
      const timer = files?.[0];
      return { host, listed, age: timer?.type === 'file' ? (Number(clock?.output) - timer.changed) * 1000 : NaN };
    }),
  );
  const { newest, unknown } = scheduledIn(new Map(answers.map(({ host, listed }) => [host, listed])), now);
  // if the clock was set back by more than an hour since, the age is unknown
  const ages = answers.map(({ age }) => age).filter((age) => age >= -3_600_000);
  return {
    ...(newest && { latest: { host: newest.host, at: timeOf(newest.name) } }),
    unknown,
    timerAge: ages.length === 0 ? undefined : Math.max(...ages),
  };
}
