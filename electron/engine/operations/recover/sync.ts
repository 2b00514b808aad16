import {
  appliedElsewhere,
  generationOf,
  isUnvouched,
  nextGeneration,
  settingsChanged,
  staleness,
  unknownGenerations,
} from '../../../../shared/cluster/generation.ts';
import { type ClusterRecord, identityOf } from '../../../../shared/cluster/record.ts';
import { answeringMasters, stateOf } from '../../../../shared/cluster/state.ts';
import type { Synced } from '../../../../shared/cluster/synced.ts';
import { pkiNames } from '../../../../shared/model/pki-names.ts';
import { problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import { type ClusterSpec, nodeSpec } from '../../../../shared/spec/cluster-spec.ts';
import { siteOf } from '../../../../shared/cluster/site.ts';
import { withAccessOf, withoutLogins } from '../../../../shared/spec/with-access.ts';
import { noBundle } from '../../bundle/no-bundle.ts';
import { type Observation, observeCluster } from '../../cluster/observe.ts';
import { identity, nodeAddressOf, nodeObjectOf, recordOf } from '../../cluster/record.ts';
import { mastersIn, newestIn, type ReadReplica, readReplicas } from '../../cluster/replicas.ts';
import { type Fleet, type ConnectOptions, withFleet } from '../../hosts/fleet.ts';
import { latestDeployRequest } from '../../workspace/journal/run-request.ts';
import { forgetNodes, saveMaterial, savedMaterial } from '../../cluster/material/cluster-material.ts';
import { savedAuthorities } from '../../secrets/pki/authorities.ts';
import { saveApplied } from '../../workspace/save-applied.ts';
import { saveFormerRecord, saveRecord, markSynced } from '../../workspace/record.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { reachableSpec } from '../existing-cluster.ts';
import { handOverKubeconfig } from '../hand-over.ts';
import { saveRenewal, readRenewal } from '../../workspace/renewal-record.ts';
import { readMaterial } from './read-material.ts';
import { textOf } from './recover.ts';

export interface SyncOptions {
  readonly workspace: Workspace;
  /** How the operator reaches the hosts today. */
  readonly spec: ClusterSpec;
  readonly reach: ConnectOptions;
  /** `user@machine`. */
  readonly who: string;
}

/**
 * Brings a copy of a workspace up to date with what other copies have done to its cluster: the record, the spec, and the masters'
 * certificates and keys. Hosts are not changed. The record is written last, so that an interrupted call is just repeated. The caller holds
 * the workspace's lease.
 * @throws {ProblemError} `recover.*`, `cluster.foreign`, `cluster.record-unreadable`, `ssh.*`, `root.*`, `pki.*`
 */
export async function syncWorkspace({ workspace, spec: today, reach, who }: SyncOptions, signal: AbortSignal): Promise<Synced> {
  const { uid } = workspace.cluster;
  const withHosts = <T>(spec: ClusterSpec, work: (fleet: Fleet, look: Observation) => Promise<T>): Promise<T> =>
    withFleet(spec, reach, signal, async (fleet) => {
      if (!mastersOf(spec).some((name) => fleet.nodes.has(name))) throwAll(fleet.unreachable);
      return work(fleet, await observeCluster(spec, fleet, signal));
    });

  const known = await reachableSpec(workspace, today);
  const { own, replicas, observed } = await withHosts(known, async (fleet, look) => ({
    own: await recordOf(workspace, look),
    replicas: await readReplicas(uid, mastersOf(known), fleet, signal),
    observed: look.observed,
  }));
  if (replicas.length === 0) throw new ProblemError(problem('recover.no-cluster', { hosts: mastersOf(known) }));
  if (own && staleness(own, replicas, observed).length === 0) return summaryOf(own, own, false);

  const base = newestRecord(own, replicas);
  const applied = appliedElsewhere(base, replicas, observed);
  // without any spec on the masters, only the operator's rows can say how to reach the nodes that the record lacks
  const isDerived = applied !== undefined || isUnvouched(base, replicas);
  const also = isDerived && applied === undefined ? today.nodes.map(({ name }) => name) : [];
  const spec = withOwnAccess(applied ?? base.spec, today, also);
  return withHosts(spec, async (fleet, look) => {
    const run = await workspace.newRun();
    const merged = isDerived ? withLiveNodes(uid, base, spec, look) : { ...base, spec };
    const others = unknownGenerations(merged, replicas);
    const record =
      isDerived || others.length > 0
        ? nextGeneration(merged, [...others, ...(base.generations ?? [])], { run, by: who })
        : merged;
    const summary = summaryOf(own, record, true);
    await takeMaterial(workspace, record, summary.removed, fleet, look, signal);
    const deployed = await latestDeployRequest(workspace);
    const { bundle = '', accepted = [] } = (await workspace.readDraft()) ?? deployed ?? {};
    await saveApplied(workspace, textOf(withJoining(record, today)), { bundle, accepted });
    await handOverKubeconfig(workspace, record.spec);
    await saveFormerRecord(workspace, run);
    await markSynced(workspace, run);
    await saveRecord(workspace.dir, record);
    return summary;
  });
}

const mastersOf = ({ nodes }: ClusterSpec): string[] =>
  nodes.filter(({ roles }) => roles.includes('master')).map(({ name }) => name);

/** The record's spec, and rows for the nodes whose join was begun: the next apply finishes it, and must not miss them. */
function withJoining({ spec, nodes }: ClusterRecord, today: ClusterSpec): ClusterSpec {
  const rows = nodes
    .filter(({ name }) => !spec.nodes.some((row) => row.name === name))
    .map(({ name, nodeAddress, master }) => {
      const own = today.nodes.find((row) => row.name === name && nodeAddressOf(row) === nodeAddress);
      return own ?? nodeSpec.parse({ name, address: nodeAddress, roles: [master ? 'master' : 'worker'] });
    });
  return { ...spec, nodes: [...spec.nodes, ...rows] };
}

/** The masters' newest record, unless the workspace's own was made from it. @throws {ProblemError} if there is none that can be read */
function newestRecord(own: ClusterRecord | undefined, replicas: readonly ReadReplica[]): ClusterRecord {
  const newest = newestIn(replicas);
  const isReadable = newest !== undefined || replicas.every(({ generation }) => generation === undefined);
  if (own && isReadable && (newest === undefined || unknownGenerations(own, [newest]).length === 0)) return own;
  const held = newest?.record();
  if (held !== undefined) return held;
  const host = (newest ?? replicas.find(({ generation }) => generation === 'unreadable'))?.host;
  throw new ProblemError(
    host === undefined ? problem('cluster.no-record', {}) : problem('cluster.record-unreadable', {}, { host }),
  );
}

/**
 * A spec from the masters, with the operator's own logins. A row keeps the operator's address unless it names another host now.
 */
function withOwnAccess(held: ClusterSpec, today: ClusterSpec, also: readonly string[]): ClusterSpec {
  const isMoved = (row: ClusterSpec['nodes'][number]) =>
    held.nodes.some((one) => one.name === row.name && nodeAddressOf(one) !== nodeAddressOf(row));
  return withAccessOf(withoutLogins(held, today), { ...today, nodes: today.nodes.filter((row) => !isMoved(row)) }, also);
}

/** The record after a change by an earlier release, which kept none on the masters: its nodes are the rows that Kubernetes knows. */
function withLiveNodes(uid: string, base: ClusterRecord, spec: ClusterSpec, { observed }: Observation): ClusterRecord {
  if (answeringMasters(observed).length === 0)
    throw new ProblemError(problem('recover.not-standing', { state: stateOf(uid, base, observed).kind }));
  const nodes = spec.nodes.flatMap((row) => {
    const recorded = identityOf(base, row.name);
    if (recorded?.nodeAddress === nodeAddressOf(row)) return [recorded];
    const name = nodeObjectOf(row, observed)?.name;
    // a worker that has joined with a token has no mark, and stays its owner's
    const isOurs = observed.hosts.some(({ host, mark }) => host === row.name && mark === uid);
    return name !== undefined && isOurs ? [identity(spec, row, name, true, observed)] : [];
  });
  const rows = spec.nodes.filter(({ name }) => nodes.some((node) => node.name === name));
  const founder = identityOf({ nodes }, base.founder)?.name ?? nodes.find(({ master }) => master)?.name ?? base.founder;
  return { ...base, founder, nodes, spec: { ...spec, nodes: rows } };
}

const authorities = [pkiNames.kubernetesAuthority, pkiNames.etcdAuthority, pkiNames.frontProxyAuthority, pkiNames.serviceAccount];

/** Stores the certificates and keys that the masters have now. @throws {ProblemError} `cluster.foreign` if their CAs are others */
async function takeMaterial(
  workspace: Workspace,
  record: ClusterRecord,
  removed: readonly string[],
  fleet: Fleet,
  { facts }: Observation,
  signal: AbortSignal,
): Promise<void> {
  const ours = new Map([...facts].filter(([, { cluster }]) => cluster === workspace.cluster.uid));
  const spec = { ...record.spec, nodes: record.spec.nodes.filter(({ name }) => identityOf(record, name)) };
  if (!mastersIn(record).some((name) => ours.has(name)))
    throw new ProblemError(problem('recover.no-cluster', { hosts: mastersIn(record) }));
  const site = siteOf(spec, workspace.cluster.uid, record.stage === 'preparing' ? facts : ours, noBundle.manifest, { record });
  const found = await readMaterial(site, fleet, signal);
  const before = await savedMaterial(workspace);
  const others = authorities
    .map(({ certificate }) => certificate)
    .filter((name) => [before?.certificates[name], found.certificates[name]].every((pem) => pem !== undefined))
    .filter((name) => before?.certificates[name]?.trim() !== found.certificates[name]?.trim());
  if (others.length > 0) throw new ProblemError(problem('cluster.foreign', { said: others }));
  const secrets = { ...before?.secrets, ...found.secrets };
  const certificates = { ...before?.certificates, ...found.certificates };
  savedAuthorities((names) => ({ certificate: certificates[names.certificate], key: secrets[names.key] }), new Date());
  // the certificates that an unfinished renewal has made are replaced here, so it must make new ones
  const renewal = await readRenewal(workspace.dir);
  if (renewal) await saveRenewal(workspace.dir, { ...renewal, made: false });
  await forgetNodes(workspace, removed);
  await saveMaterial(workspace, found, await savedMaterial(workspace));
}

/** What has changed from one record to the next. A node that was replaced counts as removed and added. */
function summaryOf(was: ClusterRecord | undefined, now: ClusterRecord, changed: boolean): Synced {
  const onlyIn = (one: ClusterRecord | undefined, other: ClusterRecord | undefined): string[] =>
    (one?.nodes ?? [])
      .filter(({ name, nodeAddress, machineId }) => {
        const same = identityOf(other, name);
        return same?.nodeAddress !== nodeAddress || same.machineId !== machineId;
      })
      .map(({ name }) => name);
  return {
    changed,
    generation: generationOf(now)?.number ?? 0,
    added: onlyIn(now, was),
    removed: onlyIn(was, now),
    settings: was ? settingsChanged(was.spec, now.spec) : [],
    unfinished: (now.attempted ?? []).length > 0 || now.nodes.some(({ joined }) => !joined),
  };
}
