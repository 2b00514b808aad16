import { type ClusterRecord, identityOf, inRecordedOrder, recordSchema } from '../../../../shared/cluster/record.ts';
import { withRecordedDefaults } from '../../../../shared/cluster/frozen-defaults.ts';
import { diffSpecs } from '../../../../shared/cluster/spec-differences.ts';
import { nics } from '../../../../shared/preflight/nics.ts';
import { answeringMasters, observedUidAndRevision, deriveClusterState } from '../../../../shared/cluster/state.ts';
import { specToDraft } from '../../../../shared/spec/draft/from-spec.ts';
import { draftToSpec } from '../../../../shared/spec/draft/to-spec.ts';
import { pkiNames } from '../../../../shared/model/pki-names.ts';
import { type Problem, problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { type Site, assembleSite } from '../../../../shared/cluster/site.ts';
import { withCurrentAccess, withoutLogins } from '../../../../shared/spec/with-access.ts';
import { diffUploadedConfig, uploadedConfigQuery } from '../../../../shared/templates/uploaded-config.ts';
import { noBundle } from '../../bundle/no-bundle.ts';
import { type Observation, observeCluster } from '../../cluster/observe.ts';
import { buildNodeIdentity, nodeAddressOf, findNodeObject } from '../../cluster/record.ts';
import { type Fleet, withFleet, type ConnectOptions } from '../../hosts/fleet.ts';
import { ensureClusterPki } from '../../cluster/material/cluster-material.ts';
import { describeCaChange, isCaKey } from '../../cluster/material/ca-generations.ts';
import { run } from '../../node/verbs.ts';
import { describeCertificate } from '../../secrets/pki/inspect.ts';
import { loadAuthorities } from '../../secrets/pki/authorities.ts';
import { quickKubectl } from '../../cluster/health/kubernetes.ts';
import { isClusterSecret } from '../../secrets/vault.ts';
import { hasDeploymentStarted, saveRecord } from '../../workspace/record.ts';
import { bindWorkspaceToCluster, type Workspace } from '../../workspace/workspace.ts';
import { pickMasterToQuery } from '../existing-cluster.ts';
import { readClusterPki, reissueAfterImport, saveImportedPki } from './import-pki.ts';
import { listLeafCertificates } from '../../../../shared/cluster/certificates/leaves.ts';
import { unfinishedCaChange } from '../../../../shared/cluster/certificates/ca-change.ts';
import { isRotationKey } from '../../workspace/ca-change.ts';
import { recordsDiffer, nextGeneration, unknownGenerations } from '../../../../shared/cluster/generation.ts';
import type { NodeIdentity } from '../../../../shared/model/identity.ts';
import { releasedStates } from '../../../../shared/model/released-states.ts';
import { listReplicaHosts, findNewestReplica, type LoadedReplica, readReplicas } from '../../cluster/replicas.ts';
import { currentUser } from '../../hosts/connection-context.ts';
import { newRunId } from '../../workspace/run-id.ts';

export interface RecoverOptions {
  /** A new workspace from which nothing was deployed. */
  readonly workspace: Workspace;
  /** How to reach the hosts. One master is enough if the masters store the spec; otherwise the whole spec is needed. */
  readonly spec: ClusterSpec;
  /** The text of that spec. It is saved if it matches the cluster's own spec. */
  readonly yaml?: string;
  readonly connectOptions: ConnectOptions;
  /** The cluster's keys from the lost workspace's vault. They are stored only if the CA keys match the cluster's certificates. */
  readonly lostSecrets?: Readonly<Record<string, string>>;
  /** Called after all validation, before anything is saved. */
  readonly beforeSave?: (record: ClusterRecord) => Promise<void>;
  /** Whether nodes in `spec` are renamed to their names in the cluster; otherwise a different name is refused. */
  readonly renameNodes?: boolean;
}

/** The recovered record, and warnings about what could not be recovered. */
export interface RecoveryResult {
  readonly record: ClusterRecord;
  readonly warnings: readonly Problem[];
}

/**
 * Rebuilds the lost workspace of an existing cluster. Settings come from the spec on the masters, node names from Kubernetes,
 * certificates and keys from the masters; a key that they lack may already be in the vault. Hosts are not changed. The record
 * (the stored cluster state) is written last, so an interrupted recovery can simply be repeated.
 * @throws {ProblemError} `recover.*`, `check.node-address`, `ssh.*`, `root.*`, `pki.*`, `cluster.identity-unknown`
 */
export async function recover(
  { workspace, spec: enteredSpec, yaml, connectOptions, lostSecrets = {}, beforeSave, renameNodes = false }: RecoverOptions,
  signal: AbortSignal,
): Promise<RecoveryResult> {
  if (await hasDeploymentStarted(workspace.dir)) throw new ProblemError(problem('recover.in-use', { path: workspace.dir }));
  const applied = await withHosts(enteredSpec, connectOptions, signal, (fleet) => readAppliedSpec(enteredSpec, fleet, signal));
  const operatorSpec = applied && renameNodes ? withAppliedNames(enteredSpec, applied) : enteredSpec;
  if (applied) refuseMisnamed(applied, operatorSpec);
  const extraHosts = operatorSpec.nodes.map(({ name }) => name);
  const spec = applied === undefined ? operatorSpec : withCurrentAccess(applied, operatorSpec, extraHosts);
  return withHosts(spec, connectOptions, signal, async (fleet) => {
    const observation = await observeCluster(spec, fleet, signal);
    const uid = findClusterUid(observation);
    const reached = { ...spec, nodes: spec.nodes.filter(({ name }) => observation.facts.has(name)) };
    if (!reached.nodes.some(({ roles }) => roles.includes('master'))) throwAll(fleet.unreachable);
    throwAll(nics.run(assembleSite(reached, uid, observation.facts, noBundle.manifest)).map((finding) => finding.problem));
    const observedRecord = rebuildRecord(uid, observation, spec);
    const record = mergeReplicatedRecord(
      observedRecord,
      await readReplicas(uid, listReplicaHosts(observedRecord), fleet, signal),
    );
    const knownState = { record, scope: existingClusterScope, first: pickMasterToQuery(observation.observed, record) };
    const site = assembleSite(record.spec, uid, observation.facts, noBundle.manifest, knownState);
    await refuseConfigMismatch(site, fleet, signal);

    const { vault } = workspace;
    const storedSecrets = { ...(await vault.getAll((await vault.names()).filter(isClusterSecret))), ...lostSecrets };
    const known = { stored: { certificates: {}, secrets: storedSecrets } };
    const { pki: masterPki, change } = await readClusterPki(site, record, known, fleet, signal);
    // during a CA change the vault may have keys of either generation; those that match were taken already
    const keptSecrets = Object.entries(storedSecrets).filter(([name]) => !(change ? isCaKey(name) : isRotationKey(name)));
    const found = { certificates: masterPki.certificates, secrets: { ...Object.fromEntries(keptSecrets), ...masterPki.secrets } };
    // refuse mismatched CA certificates and keys before anything is saved
    loadAuthorities(
      (names) => ({ certificate: found.certificates[names.certificate], key: found.secrets[names.key] }),
      new Date(),
    );
    // no host has the admin certificate
    const admin = listLeafCertificates(site).filter(({ on }) => on === undefined);
    const pki = await reissueAfterImport({ pki: found, change }, site, admin, signal);
    await beforeSave?.(record);
    await bindWorkspaceToCluster(workspace, { uid, name: record.spec.name });
    await saveImportedPki(workspace, { pki, change }, undefined);
    // the next phase of a CA change issues all certificates
    if (!change) await ensureClusterPki({ workspace, site, secrets: connectOptions.secrets }, new Date(), signal);
    await workspace.saveSpec(
      yaml !== undefined && matchesApplied(record.spec, operatorSpec) ? yaml : formatSpecYaml(record.spec),
    );
    await saveRecord(workspace.dir, record);
    const unfinished = change ? [unfinishedCaChange(describeCaChange(change))] : [];
    return { record, warnings: [...fleet.unreachable, ...missingKeyWarnings(pki.certificates, pki.secrets), ...unfinished] };
  });
}

/** An existing cluster with no pending change. */
const existingClusterScope: Site['scope'] = {
  kind: 'reconcile',
  joining: new Set(),
  startedMembers: new Set(),
  settings: new Set(),
  brokenMasters: new Set(),
  skippedSteps: new Set(),
};

/** Runs `work` with the reachable hosts. @throws {ProblemError} `ssh.*`, `root.*` if no host is reachable */
const withHosts = <T>(
  spec: ClusterSpec,
  connectOptions: ConnectOptions,
  signal: AbortSignal,
  work: (fleet: Fleet) => Promise<T>,
): Promise<T> =>
  withFleet(spec, connectOptions, signal, (fleet) => {
    if (fleet.nodes.size === 0) throwAll(fleet.unreachable);
    return work(fleet);
  });

/**
 * Reads the spec stored on the masters; undefined for a cluster from an older release. Only hosts that the operator lists as
 * masters are trusted for this. SSH settings come from the operator alone, or a host could obtain credentials.
 */
async function readAppliedSpec(operatorSpec: ClusterSpec, fleet: Fleet, signal: AbortSignal): Promise<ClusterSpec | undefined> {
  const masters = operatorSpec.nodes.filter(({ roles }) => roles.includes('master')).map(({ name }) => name);
  const applied = (await readReplicas(undefined, masters, fleet, signal)).find((replica) => replica.applied)?.applied;
  return applied && withoutLogins(applied, operatorSpec);
}

const isUid = (text: string): boolean => /^[0-9a-f]{32}$/.test(text);

/** The cluster uid in the hosts' markers, which must agree. @throws {ProblemError} `recover.no-cluster`, `recover.several` */
function findClusterUid({ facts }: Observation): string {
  const markers = new Map([...facts].flatMap(([host, { cluster = '' }]) => (isUid(cluster) ? [[host, cluster] as const] : [])));
  const [uid, ...others] = new Set(markers.values());
  if (uid === undefined) throw new ProblemError(problem('recover.no-cluster', { hosts: [...facts.keys()] }));
  if (others.length > 0)
    throw new ProblemError(problem('recover.several', { marks: [...markers].map(([host, marker]) => `${host}: ${marker}`) }));
  return uid;
}

/** Rebuilds the record from the Node objects. @throws {ProblemError} `recover.not-standing`, `recover.unknown-nodes` */
function rebuildRecord(uid: string, { observed, facts }: Observation, spec: ClusterSpec): ClusterRecord {
  const state = deriveClusterState(uid, undefined, observed);
  const isRunning = state.kind === 'running' && answeringMasters(observed).length > 0;
  if (!isRunning) throw new ProblemError(problem('recover.not-standing', { state: releasedStates[state.kind] }));
  const objects = observed.hosts.flatMap(({ api }) => (api?.kind === 'answers' ? [api.nodes] : []))[0] ?? [];
  const isInSpec = (address: string) => spec.nodes.some((nodeSpec) => nodeAddressOf(nodeSpec) === address);
  // Node objects are written by kubelets, so none may claim the address or name of another node
  const isDuplicate = (node: (typeof objects)[number]) =>
    objects.some((other) => other !== node && (other.address === node.address || other.name === node.name));
  const unknownNodes = objects
    .filter((node) => !isInSpec(node.address) || isDuplicate(node))
    .map(({ name, address }) => `${name} ${address}`);
  if (unknownNodes.length > 0) throw new ProblemError(problem('recover.unknown-nodes', { nodes: unknownNodes }));
  // a spec entry without a Node object was removed since, or never joined
  const joinedNodeSpecs = spec.nodes.filter((nodeSpec) => findNodeObject(nodeSpec, observed) !== undefined);
  const memberSpec = { ...spec, nodes: joinedNodeSpecs };
  const nodes = joinedNodeSpecs.map((nodeSpec) => {
    const name = findNodeObject(nodeSpec, observed)?.name ?? facts.get(nodeSpec.name)?.hostname ?? nodeSpec.name;
    return buildNodeIdentity(memberSpec, nodeSpec, name, true, observed);
  });
  const bootstrapMaster = nodes.find(({ master }) => master)?.name ?? '';
  const omittedSteps: ClusterRecord['left'] = [];
  const uidAndRevision = observedUidAndRevision(observed);
  return {
    schema: recordSchema,
    stage: 'deployed',
    founder: bootstrapMaster,
    nodes,
    spec: memberSpec,
    left: omittedSteps,
    ...(uidAndRevision && { seen: uidAndRevision }),
  };
}

/** Adds the state that is stored only in the masters' replica of the record, such as an unfinished change. */
function mergeReplicatedRecord(observedRecord: ClusterRecord, replicas: readonly LoadedReplica[]): ClusterRecord {
  const replicated = findNewestReplica(replicas)?.record();
  if (replicated === undefined) return observedRecord;
  const findRecorded = ({ name, nodeAddress }: NodeIdentity) =>
    replicated.nodes.find((node) => node.name === name && node.nodeAddress === nodeAddress && node.joined);
  const bootstrapMaster = identityOf(observedRecord, replicated.founder) ? replicated.founder : observedRecord.founder;
  const record = {
    ...replicated,
    founder: bootstrapMaster,
    spec: observedRecord.spec,
    seen: observedRecord.seen,
    nodes: inRecordedOrder(observedRecord.nodes, replicated).map((node) => findRecorded(node) ?? node),
  };
  const unknown = unknownGenerations(record, replicas);
  const earlier = [...unknown, ...(replicated.generations ?? [])];
  return unknown.length > 0 || recordsDiffer(replicated, record)
    ? nextGeneration(record, earlier, { run: newRunId(), by: currentUser() })
    : record;
}

/** Renames the spec's nodes to their names in the applied spec, matched by address. */
const withAppliedNames = (enteredSpec: ClusterSpec, applied: ClusterSpec): ClusterSpec => ({
  ...enteredSpec,
  nodes: enteredSpec.nodes.map((nodeSpec) => ({
    ...nodeSpec,
    name: applied.nodes.find((node) => nodeAddressOf(node) === nodeAddressOf(nodeSpec))?.name ?? nodeSpec.name,
  })),
});

/** An entry with another node's name would connect to the wrong host. @throws {ProblemError} `recover.other-spec` */
function refuseMisnamed(applied: ClusterSpec, operatorSpec: ClusterSpec): void {
  const differences = operatorSpec.nodes.flatMap((nodeSpec) => {
    const appliedNode = applied.nodes.find((node) => nodeAddressOf(node) === nodeAddressOf(nodeSpec));
    return appliedNode === undefined || appliedNode.name === nodeSpec.name
      ? []
      : [`nodes.name ${nodeAddressOf(nodeSpec)}: ${appliedNode.name} != ${nodeSpec.name}`];
  });
  if (differences.length > 0) throw new ProblemError(problem('recover.other-spec', { differences }));
}

/** @throws {ProblemError} `recover.other-spec` if the kubeadm configuration in the cluster differs from the spec */
async function refuseConfigMismatch(site: Site, { nodes }: Fleet, signal: AbortSignal): Promise<void> {
  const [result] =
    (await nodes.get(site.first.name)?.request([run(10, quickKubectl(site.first.layout, ...uploadedConfigQuery))], signal)) ?? [];
  const differences = diffUploadedConfig(site, site.first, result?.output ?? '') ?? [];
  if (differences.length > 0) throw new ProblemError(problem('recover.other-spec', { differences }));
}

/** Whether a spec has the same nodes and settings as the one that was applied. */
const matchesApplied = (applied: ClusterSpec, operatorSpec: ClusterSpec): boolean => {
  const names = applied.nodes.map(({ name }) => name);
  return (
    names.every((name) => operatorSpec.nodes.some((nodeSpec) => nodeSpec.name === name)) &&
    diffSpecs(applied, withRecordedDefaults(operatorSpec, applied), names).length === 0
  );
};

/** Formats a spec as YAML, omitting default values. */
export function formatSpecYaml(spec: ClusterSpec): string {
  const result = draftToSpec(specToDraft(spec));
  if ('problems' in result) throw new Error('cannot format the applied spec as YAML: it fails validation');
  return result.text;
}

/** Warns if the etcd CA's key could not be recovered, with the earliest expiry of an etcd certificate. */
function missingKeyWarnings(
  certificates: Readonly<Record<string, string>>,
  secrets: Readonly<Record<string, string>>,
): Problem[] {
  if (secrets[pkiNames.etcdAuthority.key] !== undefined) return [];
  const expiryDates = Object.entries(certificates).flatMap(([name, pem]) =>
    /^pki\.etcd\..+\.crt$/.test(name) ? [describeCertificate(pem).notAfter.toISOString()] : [],
  );
  return [problem('recover.no-etcd-key', { until: expiryDates.sort()[0] ?? '' })];
}
