import { compareVersions, minorOf, extractVersion } from '../../catalog/upgrade-path.ts';
import { controlPlanePods, controlPlaneQuery, parseControlPlaneVersions } from '../../cluster/control-plane-versions.ts';
import { areUsableSettings, checkEtcdStorage } from '../../cluster/etcd-storage.ts';
import { type ClusterRecord, identityOf, listMovingControlPlaneNodes } from '../../cluster/record.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { encryptedPrefix } from '../../components/hardening/encryption.ts';
import { etcdSettingsPath } from '../../health/tracked.ts';
import type { NodeIdentity } from '../../model/identity.ts';
import { type HostLayout, manifestPath } from '../../model/host-layout.ts';
import { stoppedManifestPath } from '../../model/layout.ts';
import { parseStaticPod } from '../../model/text/static-pod.ts';
import { parseVariable } from '../../model/text/unit.ts';
import { etcdClientPki } from '../planner/etcd.ts';
import { encryptionConfigPath, encryptsSecrets } from '../planner/hardening.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import { etcdctl } from '../../cluster/health/etcd.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { type Backup, isScheduled, inferBackupVersion } from '../../cluster/backups/backup.ts';
import type { ObservedCluster, PlannedOperation } from '../operation.ts';
import type { HostQuery, QueryResultLookup, HostQueryResult } from '../queries.ts';

// Checks that a restore neither splits the cluster nor brings back data that the API servers or etcd cannot read.

const apiResponded = 'answers';

/** Queries the status of another master's etcd member. */
export const memberQuery = (layout: HostLayout, spec: ClusterSpec, { nodeAddress }: NodeIdentity): string[] => [
  ...[layout.etcdctl, ...etcdctl(etcdClientPki(spec, layout), `https://${nodeAddress}:2379`)],
  ...['endpoint', 'status', '-w', 'json'],
];

/** Only a connection that was refused or never answered shows that no member runs. A failed handshake shows that one does. */
const isDown = ({ status, errors = '' }: HostQueryResult): boolean =>
  status !== 0 && /deadline exceeded|connection refused|no route to host/i.test(errors) && !/handshake|x509|tls:/i.test(errors);

/**
 * Refuses a restore that would leave out masters that may still be running: they would continue as a second cluster.
 * @param memberStatuses the results of `memberQuery`, by the name of the queried master
 * @param isResumed whether an interrupted restore is resumed; the API then shows stale Node objects from the backup
 */
export function checkExcludedMasters(
  { observed: { hosts }, record, state }: ObservedCluster,
  excluded: readonly string[],
  memberStatuses: ReadonlyMap<string, HostQueryResult>,
  isResumed: boolean,
): Problem[] {
  const isReady = (name: string): boolean =>
    hosts.some(
      ({ api }) =>
        api?.kind === apiResponded && api.nodes.some((node) => node.ready && node.name === identityOf(record, name)?.hostname),
    );
  // without a quorum, nothing marks a node as NotReady
  const hasCurrentNodes = !isResumed && state.kind !== 'unresponsive';
  return excluded.flatMap((host) => {
    const memberStatus = memberStatuses.get(host);
    const isRunning =
      hosts.some((view) => view.host === host && view.etcd) || (memberStatus !== undefined && !isDown(memberStatus));
    return isRunning || (hasCurrentNodes && isReady(host)) ? [problem('restore.still-running', {}, { host })] : [];
  });
}

/** Refuses hosts that lack their recorded addresses: etcd could not listen there, and no node would become Ready. */
export const checkAddresses = ({ nodes }: ObservedCluster): Problem[] =>
  nodes
    .filter(({ nic }) => nic === undefined)
    .map(({ name: host, nodeAddress: address }) => problem('restore.address-gone', { address }, { host }));

/** A file with the node's address: the API server's manifest, or the settings of an etcd host's member. */
const addressQuery = ({ spec }: ObservedCluster, { name: host, layout, master }: SiteNode): HostQuery => ({
  host,
  argv: ['cat', master ? manifestPath(layout, 'kube-apiserver') : etcdSettingsPath(spec, layout)],
});

const hasOtherAddress = ({ master, nodeAddress }: SiteNode, text: string): boolean =>
  master
    ? parseStaticPod(text).some(({ flags }) => (flags.get('advertise-address') ?? nodeAddress) !== nodeAddress)
    : parseVariable(text, 'ETCD_INITIAL_ADVERTISE_PEER_URLS')?.startsWith(`https://${nodeAddress}:`) === false;

const movingHosts = ({ record, nodes }: ObservedCluster): SiteNode[] =>
  nodes.filter(({ name }) => listMovingControlPlaneNodes(record).some((node) => node.name === name));

/** That file of each master and etcd host with an unfinished move. */
export const movedFilesQueries = (cluster: ObservedCluster): HostQuery[] =>
  movingHosts(cluster).map((node) => addressQuery(cluster, node));

/** Refuses hosts whose files a move has not rewritten yet: the restore would stop the cluster, and they could not start. */
export const checkMovedFiles = (cluster: ObservedCluster, resultOf: QueryResultLookup): Problem[] =>
  movingHosts(cluster)
    .filter((node) => hasOtherAddress(node, resultOf(addressQuery(cluster, node)).output))
    .map(({ name: host }) => problem('health.move-unfinished', {}, { host }));

/** An interrupted restore has moved a stacked member's manifest. */
const settingsPaths = (spec: ClusterSpec, { layout }: SiteNode): string[] => [
  etcdSettingsPath(spec, layout),
  ...(spec.etcd.topology === 'stacked' ? [stoppedManifestPath('etcd')] : []),
];
const readQuery = ({ name }: SiteNode, path: string): HostQuery => ({ host: name, argv: ['cat', path] });

export const memberSettingsQueries = (spec: ClusterSpec, node: SiteNode): HostQuery[] =>
  settingsPaths(spec, node).map((path) => readQuery(node, path));

/** The manifest or the environment file of a master's member. */
export const findMemberSettings = (
  spec: ClusterSpec,
  node: SiteNode,
  resultOf: QueryResultLookup,
): { readonly path: string; readonly text: string } | undefined =>
  settingsPaths(spec, node)
    .map((path) => ({ path, text: resultOf(readQuery(node, path)).output }))
    .find(({ text }) => areUsableSettings(spec, text));

/** Refuses a master whose member would not start from the restored data. */
export function checkMemberSettings(spec: ClusterSpec, node: SiteNode, resultOf: QueryResultLookup): Problem[] {
  const settings = findMemberSettings(spec, node, resultOf);
  return settings ? checkEtcdStorage(spec, node, settings) : [];
}

/** The specs that may be in effect: the last applied one, and those of unfinished applies. */
const effectiveSpecs = ({ spec, attempted = [] }: ClusterRecord): ClusterSpec[] => [spec, ...attempted];

/** The encryption keys that a backup's Secrets need. */
function requiredKeys({ name, record, encryption }: Backup): readonly string[] {
  const specs = effectiveSpecs(record);
  if (encryption === undefined) return specs.some(encryptsSecrets) ? [encryptedPrefix] : [];
  // freed pages keep ciphertext after encryption is turned off, so the spec decides,
  // except for a scheduled backup, whose spec is uncertain
  return isScheduled(name) || specs.some(encryptsSecrets)
    ? encryption.keys
    : encryption.keys.filter((key) => key !== encryptedPrefix && specs.some(encryptionConfigPath));
}

/** Returns the reason why the API servers could not decrypt a backup's Secrets, if there is one. */
export function checkSecretsReadable({ record, secretsKey }: ObservedCluster, backup: Backup): Problem[] {
  const keys = requiredKeys(backup);
  const canDecrypt = keys.includes(encryptedPrefix)
    ? encryptsSecrets
    : (spec: ClusterSpec): boolean => encryptionConfigPath(spec) !== undefined;
  if (keys.length > 0 && !effectiveSpecs(record).every(canDecrypt)) return [problem('restore.encrypted', {})];
  const needed = keys.includes(encryptedPrefix) ? backup.encryption?.fingerprint : undefined;
  return needed === undefined || needed === secretsKey
    ? []
    : [problem('restore.other-key', { needed, found: secretsKey ?? '-' })];
}

/** Prints the images of a master's control plane, also while an unfinished restore has it stopped. */
export const versionsQuery = (layout: HostLayout): string[] => [
  ...controlPlaneQuery(layout),
  ...controlPlanePods.map(stoppedManifestPath),
];

/** Refuses a snapshot of a newer minor version of etcd than any member has: they could not start from it. */
export function checkEtcdVersion(backup: string, members: readonly string[]): Problem[] {
  const runs = members
    .flatMap((version) => extractVersion(version) ?? [])
    .sort(compareVersions)
    .at(-1);
  return runs !== undefined && minorOf(backup) > minorOf(runs)
    ? [problem('restore.newer-version', { part: 'etcd', backup, runs })]
    : [];
}

/**
 * Compares a backup's Kubernetes and etcd versions with the running ones, because a restore replaces data but no binaries.
 * @returns the problems that block the restore (`refused`), and warnings
 */
export function checkBackupVersions(
  { record, backups, observed, masters }: ObservedCluster,
  backup: Backup,
  getResult: QueryResultLookup,
): Pick<PlannedOperation, 'refused' | 'warnings'> {
  const recorded = record.spec.kubernetes.version;
  const images = masters.map(({ name: host, layout }) => getResult({ host, argv: versionsQuery(layout) }).output);
  const runningVersion = parseControlPlaneVersions(images.join('\n')).at(-1) ?? recorded;
  const backupVersion = inferBackupVersion(backup, backups);
  const isInUpgrade = runningVersion !== recorded;
  if (minorOf(backupVersion) > minorOf(runningVersion))
    return {
      refused: [problem('restore.newer-version', { part: 'Kubernetes', backup: backupVersion, runs: runningVersion })],
      warnings: [],
    };
  if (minorOf(backupVersion) < minorOf(runningVersion) && !isInUpgrade)
    return {
      refused: [problem('restore.older-version', { name: backup.name, backup: backupVersion, runs: runningVersion })],
      warnings: [],
    };
  const refused = checkEtcdVersion(
    backup.etcd.version,
    observed.hosts.map(({ etcd }) => etcd?.version ?? ''),
  );
  if (refused.length > 0) return { refused, warnings: [] };
  return {
    refused: [],
    warnings:
      isInUpgrade || backupVersion !== runningVersion
        ? [problem('restore.keeps-version', { backup: backupVersion, runs: runningVersion })]
        : [],
  };
}
