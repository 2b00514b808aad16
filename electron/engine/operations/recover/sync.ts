import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import {
  findSpecAppliedElsewhere,
  generationOf,
  hasNoVersionData,
  nextGeneration,
  changedSettingPaths,
  checkRecordIsCurrent,
  unknownGenerations,
} from '../../../../shared/cluster/generation.ts';
import { type ClusterRecord, identityOf } from '../../../../shared/cluster/record.ts';
import { answeringMasters, deriveClusterState } from '../../../../shared/cluster/state.ts';
import type { SyncResult } from '../../../../shared/cluster/sync-result.ts';
import { nodePkiNames, nodeSshKeyName, pkiNames } from '../../../../shared/model/pki-names.ts';
import { changeOf, listOpenRuns } from '../../../../shared/operations/unfinished/rules.ts';
import { problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import { type ClusterSpec, nodeSpec } from '../../../../shared/spec/cluster-spec.ts';
import { assembleSite } from '../../../../shared/cluster/site.ts';
import { withCurrentAccess, withoutLogins } from '../../../../shared/spec/with-access.ts';
import { noBundle } from '../../bundle/no-bundle.ts';
import { type Observation, observeCluster } from '../../cluster/observe.ts';
import { buildNodeIdentity, nodeAddressOf, findNodeObject, loadOrDeriveRecord } from '../../cluster/record.ts';
import { findNewestReplica, type LoadedReplica, readReplicas } from '../../cluster/replicas.ts';
import { type Fleet, type ConnectOptions, withFleet } from '../../hosts/fleet.ts';
import { latestDeployRequest } from '../../workspace/journal/run-request.ts';
import { deleteNodeCredentials, loadClusterPki, readCertificateFiles } from '../../cluster/material/cluster-material.ts';
import { deleteRejectedUserCertificates } from '../../cluster/material/ca-generations.ts';
import type { ClusterPki } from '../../secrets/pki/cluster-pki.ts';
import { isRotationBundle } from '../../secrets/pki/inspect.ts';
import { isRotationKey, readCaChange } from '../../workspace/ca-change.ts';
import { saveApplied, withStoredComments } from '../../workspace/save-applied.ts';
import { readRecord, savePreviousRecord, saveRecord, markSynced } from '../../workspace/record.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { loadSpecWithAccess } from '../existing-cluster.ts';
import { writeAdminKubeconfig } from '../../cluster/access/admin-kubeconfig.ts';
import { deleteRenewal, saveRenewal, readRenewal } from '../../workspace/renewal-record.ts';
import { listLeafCertificates } from '../../../../shared/cluster/certificates/leaves.ts';
import { readClusterPki, reissueAfterImport, saveImportedPki } from './import-pki.ts';
import { unlessDamaged } from '../../util/durable-file.ts';
import { replaceDamagedRecord } from './damaged-files.ts';
import { keyPairId } from './infer-ca-change.ts';
import { formatSpecYaml } from './recover.ts';
import { onlyControlPlane, hasEtcdRole } from '../../../../shared/spec/roles.ts';
import { releasedStates } from '../../../../shared/model/released-states.ts';

export interface SyncOptions {
  readonly workspace: Workspace;
  /** The current spec, for its SSH settings. */
  readonly spec: ClusterSpec;
  readonly connectOptions: ConnectOptions;
  /** `user@machine`. */
  readonly who: string;
}

/**
 * Updates a copy of a workspace with what other copies have done to its cluster: the record (the stored cluster state, of which
 * each master has a replica), the spec, and the masters' certificates and keys. Hosts are not changed. The record is written
 * last, so an interrupted sync can simply be repeated. The caller holds the workspace's lease.
 * @throws {ProblemError} `recover.*`, `cluster.foreign`, `cluster.record-unreadable`, `ssh.*`, `root.*`, `pki.*`
 */
export async function syncWorkspace(
  { workspace, spec: currentSpec, connectOptions, who }: SyncOptions,
  signal: AbortSignal,
): Promise<SyncResult> {
  const { uid } = workspace.cluster;
  const withHosts = <T>(spec: ClusterSpec, work: (fleet: Fleet, observation: Observation) => Promise<T>): Promise<T> =>
    withFleet(spec, connectOptions, signal, async (fleet) => {
      if (!spec.nodes.some(({ name, roles }) => roles.includes('master') && fleet.nodes.has(name))) throwAll(fleet.unreachable);
      return work(fleet, await observeCluster(spec, fleet, signal));
    });

  const recordSource = await replaceDamagedRecord(workspace, currentSpec, connectOptions, signal);
  const { damaged } = await readCertificateFiles(workspace);
  const isMending = recordSource !== undefined || damaged.size > 0;
  const fromBackup = recordSource === 'backup' ? await readRecord(workspace.dir) : undefined;
  if (fromBackup) return summarizeSync(fromBackup, fromBackup, true);
  const knownSpec = await loadSpecWithAccess(workspace, currentSpec);
  const { localRecord, replicas, observed } = await withHosts(knownSpec, async (fleet, observation) => ({
    localRecord: await loadOrDeriveRecord(workspace, observation),
    replicas: await readReplicas(uid, controlPlaneNames(knownSpec), fleet, signal),
    observed: observation.observed,
  }));
  if (replicas.length === 0) throw new ProblemError(problem('recover.no-cluster', { hosts: controlPlaneNames(knownSpec) }));
  if (
    localRecord &&
    !isMending &&
    checkRecordIsCurrent(localRecord, replicas, observed).length === 0 &&
    !(await hasUnknownRotation(workspace))
  )
    return summarizeSync(localRecord, localRecord, false);

  const base = newestRecord(localRecord, replicas);
  const applied = findSpecAppliedElsewhere(base, replicas, observed);
  // without a spec on the masters, only the operator's spec says how to reach nodes that are missing from the record
  const mustRebuildNodes = applied !== undefined || hasNoVersionData(base, replicas);
  const extraHosts = mustRebuildNodes && applied === undefined ? currentSpec.nodes.map(({ name }) => name) : [];
  const spec = withLocalSshSettings(applied ?? base.spec, currentSpec, extraHosts);
  return withHosts(spec, async (fleet, observation) => {
    // before `kubeadm init` the record has no identity that could stand in for a host's facts
    if (base.stage === 'before-init') throwAll(fleet.unreachable);
    const run = await workspace.newRun();
    const merged = mustRebuildNodes ? withLiveNodes(uid, base, spec, observation) : { ...base, spec };
    const unknown = unknownGenerations(merged, replicas);
    const record =
      mustRebuildNodes || unknown.length > 0
        ? nextGeneration(merged, [...unknown, ...(base.generations ?? [])], { run, by: who })
        : merged;
    const summary = summarizeSync(localRecord, record, true);
    const hasNewCertificates = recordSource !== undefined || (record.renewedAt ?? 0) !== (localRecord?.renewedAt ?? 0);
    await importMasterPki(workspace, record, { removed: summary.removed, hasNewCertificates }, fleet, observation, signal);
    // another copy has finished or replaced the renewal that this one began
    if (record.operations?.unfinished.some((one) => changeOf(one) === 'certificates') === false)
      await deleteRenewal(workspace.dir);
    const deployed = await latestDeployRequest(workspace);
    const { bundle = '', accepted = [] } = (await unlessDamaged(workspace.readDraft())) ?? deployed ?? {};
    const text = await withStoredComments(workspace, formatSpecYaml(specWithJoiningNodes(record, currentSpec)));
    await saveApplied(workspace, text, { bundle, accepted });
    await writeAdminKubeconfig(workspace, record.spec);
    await savePreviousRecord(workspace, run);
    await markSynced(workspace, run);
    await saveRecord(workspace.dir, record);
    return summary;
  });
}

const controlPlaneNames = (spec: ClusterSpec): string[] => onlyControlPlane(spec).nodes.map(({ name }) => name);

/** The record's spec plus the nodes whose join has begun, so that the next apply finishes their join. */
function specWithJoiningNodes({ spec, nodes }: ClusterRecord, currentSpec: ClusterSpec): ClusterSpec {
  const specNodes = nodes
    .filter(({ name }) => !spec.nodes.some((specNode) => specNode.name === name))
    .map(({ name, nodeAddress, master, etcd }) => {
      const currentSpecNode = currentSpec.nodes.find(
        (specNode) => specNode.name === name && nodeAddressOf(specNode) === nodeAddress,
      );
      const roles = [
        ...(master ? ['master'] : etcd ? [] : ['worker']),
        ...(etcd && (!master || hasEtcdRole(spec)) ? ['etcd'] : []),
      ];
      return currentSpecNode ?? nodeSpec.parse({ name, address: nodeAddress, roles });
    });
  return { ...spec, nodes: [...spec.nodes, ...specNodes] };
}

/** The masters' newest record, unless the local one descends from it. @throws {ProblemError} if none is readable */
function newestRecord(localRecord: ClusterRecord | undefined, replicas: readonly LoadedReplica[]): ClusterRecord {
  const newest = findNewestReplica(replicas);
  const isReadable = newest !== undefined || replicas.every(({ generation }) => generation === undefined);
  if (localRecord && isReadable && (newest === undefined || unknownGenerations(localRecord, [newest]).length === 0))
    return localRecord;
  const replicated = newest?.record();
  if (replicated !== undefined) return replicated;
  const host = (newest ?? replicas.find(({ generation }) => generation === 'unreadable'))?.host;
  throw new ProblemError(
    host === undefined ? problem('cluster.no-record', {}) : problem('cluster.record-unreadable', {}, { host }),
  );
}

/** A spec from the masters with the operator's SSH settings. A node keeps its local SSH address unless its IP address changed. */
function withLocalSshSettings(replicated: ClusterSpec, currentSpec: ClusterSpec, extraHosts: readonly string[]): ClusterSpec {
  const isMoved = (specNode: ClusterSpec['nodes'][number]) =>
    replicated.nodes.some((node) => node.name === specNode.name && nodeAddressOf(node) !== nodeAddressOf(specNode));
  return withCurrentAccess(
    withoutLogins(replicated, currentSpec),
    { ...currentSpec, nodes: currentSpec.nodes.filter((specNode) => !isMoved(specNode)) },
    extraHosts,
  );
}

/** Rebuilds the record after a change by an older release, which kept no replicas. The nodes come from Kubernetes. */
function withLiveNodes(uid: string, base: ClusterRecord, spec: ClusterSpec, { observed }: Observation): ClusterRecord {
  if (answeringMasters(observed).length === 0)
    // the cluster is not running
    throw new ProblemError(
      problem('recover.not-standing', { state: releasedStates[deriveClusterState(uid, base, observed).kind] }),
    );
  const nodes = spec.nodes.flatMap((specNode) => {
    const recorded = identityOf(base, specNode.name);
    if (recorded?.nodeAddress === nodeAddressOf(specNode)) return [recorded];
    const name = findNodeObject(specNode, observed)?.name;
    // a worker that joined with a token has no cluster marker and is not managed by Barque
    const isOurs = observed.hosts.some(({ host, mark: marker }) => host === specNode.name && marker === uid);
    return name !== undefined && isOurs ? [buildNodeIdentity(spec, specNode, name, true, observed)] : [];
  });
  const specNodes = spec.nodes.filter(({ name }) => nodes.some((node) => node.name === name));
  const bootstrapMaster = identityOf({ nodes }, base.founder)?.name ?? nodes.find(({ master }) => master)?.name ?? base.founder;
  return { ...base, founder: bootstrapMaster, nodes, spec: { ...spec, nodes: specNodes } };
}

const authorities = [pkiNames.kubernetesAuthority, pkiNames.etcdAuthority, pkiNames.frontProxyAuthority, pkiNames.serviceAccount];

/**
 * Stores the masters' current certificates and keys, and the CA change that they are in. Their CAs may differ only if a workspace
 * has changed certificates.
 * @throws {ProblemError} `cluster.foreign`, `pki.*`
 */
async function importMasterPki(
  workspace: Workspace,
  record: ClusterRecord,
  { removed, hasNewCertificates }: { readonly removed: readonly string[]; readonly hasNewCertificates: boolean },
  fleet: Fleet,
  { facts }: Observation,
  signal: AbortSignal,
): Promise<void> {
  const memberFacts = new Map([...facts].filter(([, { cluster }]) => cluster === workspace.cluster.uid));
  const spec = { ...record.spec, nodes: record.spec.nodes.filter(({ name }) => identityOf(record, name)) };
  const masters = record.nodes.flatMap(({ name, master }) => (master ? [name] : []));
  if (!masters.some((name) => memberFacts.has(name))) throw new ProblemError(problem('recover.no-cluster', { hosts: masters }));
  const site = assembleSite(
    spec,
    workspace.cluster.uid,
    record.stage === 'before-init' ? facts : memberFacts,
    noBundle.manifest,
    {
      record,
    },
  );
  const known = { stored: await loadClusterPki(workspace, 'leave-out'), change: await readCaChange(workspace.dir) };
  const { pki: masterPki, change } = await readClusterPki(site, record, known, fleet, signal);
  const { certificates: storedCertificates = {}, secrets: storedSecrets = {} } = known.stored ?? {};
  const mismatched = authorities
    .map(({ certificate }) => certificate)
    .filter((name) => [storedCertificates[name], masterPki.certificates[name]].every((pem) => pem !== undefined))
    .filter((name) => storedCertificates[name]?.trim() !== masterPki.certificates[name]?.trim());
  const wasChanging = known.change !== undefined || (await hasUnknownRotation(workspace));
  // `said` lists the CA certificates that differ
  if (mismatched.length > 0 && !hasNewCertificates && !wasChanging)
    throw new ProblemError(problem('cluster.foreign', { said: mismatched }));
  const certificates = { ...storedCertificates, ...masterPki.certificates };
  // the masters do not have the key of an external etcd's CA, so after a rotation this workspace may have none either
  const { certificate: etcdCa, key: etcdKey } = pkiNames.etcdAuthority;
  const { damaged } = await readCertificateFiles(workspace);
  const isEtcdCaReplaced =
    !damaged.has(etcdCa) && keyPairId(storedCertificates[etcdCa] ?? '') !== keyPairId(certificates[etcdCa] ?? '');
  const keptSecrets = Object.entries(storedSecrets).filter(
    ([name]) => !isRotationKey(name) && !(isEtcdCaReplaced && name === etcdKey),
  );
  const secrets = { ...Object.fromEntries(keptSecrets), ...masterPki.secrets };
  // a stored certificate that the masters lack was signed by the old CAs; reissue it, or a repair would install it
  const outdated = listLeafCertificates(site).filter(
    ({ names: { certificate } }) =>
      ((mismatched.length > 0 && certificate in certificates) || damaged.has(certificate)) &&
      !(certificate in masterPki.certificates),
  );
  // also refuses CA certificates and keys that do not match
  const pki = await reissueAfterImport({ pki: { certificates, secrets }, change }, site, outdated, signal);
  // the import overwrites the certificates of an unfinished renewal, so the renewal must issue new ones
  const renewal = await readRenewal(workspace.dir);
  if (renewal) await saveRenewal(workspace.dir, { ...renewal, made: false }); // `made`: its certificates are issued
  // a node that was replaced keeps only what the masters have of it
  const ofRemoved = new Set<string | undefined>([
    ...removed.flatMap(nodePkiNames).flatMap(({ certificate, key, kubeconfig }) => [certificate, key, kubeconfig]),
    ...removed.map(nodeSshKeyName),
  ]);
  const withoutRemoved = (kind: keyof ClusterPki) =>
    Object.fromEntries(Object.entries(pki[kind]).filter(([name]) => !ofRemoved.has(name) || name in masterPki[kind]));
  await deleteNodeCredentials(workspace, removed);
  const imported = { certificates: withoutRemoved('certificates'), secrets: withoutRemoved('secrets') };
  await saveImportedPki(workspace, { pki: imported, change }, await loadClusterPki(workspace, 'leave-out'));
  // what is left belongs to no node any more, or to a kubeconfig that only its holder has
  for (const name of damaged.keys()) if (!(name in imported.certificates)) await rm(join(workspace.pki, name));
  if (mismatched.length > 0 && !change) await deleteRejectedUserCertificates(workspace, pki);
}

/** Whether the workspace was recovered during a rotation by release 0.4.0, which stored both CAs but no CA change. */
const hasUnknownRotation = async (workspace: Workspace): Promise<boolean> =>
  isRotationBundle((await readCertificateFiles(workspace)).intact[pkiNames.kubernetesAuthority.certificate] ?? '') &&
  (await readCaChange(workspace.dir)) === undefined;

/** What has changed from one record to the next. A node that was replaced counts as removed and added. */
function summarizeSync(previous: ClusterRecord | undefined, next: ClusterRecord, changed: boolean): SyncResult {
  const onlyIn = (record: ClusterRecord | undefined, other: ClusterRecord | undefined): string[] =>
    (record?.nodes ?? [])
      .filter(({ name, nodeAddress, machineId }) => {
        const counterpart = identityOf(other, name);
        return counterpart?.nodeAddress !== nodeAddress || counterpart.machineId !== machineId;
      })
      .map(({ name }) => name);
  return {
    changed,
    generation: generationOf(next)?.number ?? 0,
    added: onlyIn(next, previous),
    removed: onlyIn(previous, next),
    settings: previous ? changedSettingPaths(previous.spec, next.spec) : [],
    unfinished: (next.attempted ?? []).length > 0 || next.nodes.some(({ joined }) => !joined) || listOpenRuns(next).length > 0,
  };
}
