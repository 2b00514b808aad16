import { compareVersions, minorOf, versionIn } from '../../catalog/upgrade-path.ts';
import { controlPlanePods, controlPlaneQuery, controlPlaneVersionsIn } from '../../cluster/control-plane-versions.ts';
import { type ClusterRecord, identityOf } from '../../cluster/record.ts';
import { ownKey } from '../../components/hardening/strict/encryption.ts';
import type { NodeIdentity } from '../../model/identity.ts';
import type { HostLayout } from '../../model/host-layout.ts';
import { etcdClientPkiOf } from '../planner/etcd.ts';
import { encryptionOf, encrypts } from '../planner/hardening.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import { etcdctl } from '../../cluster/health/etcd.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import { type Backup, isScheduled, kubernetesOf } from '../../cluster/backups/backup.ts';
import type { FoundCluster, Intent } from '../operation.ts';
import { stoppedManifestOf } from './steps.ts';
import type { AnswerTo, HostQueryResult } from '../queries.ts';

// What a restore must not do: split the cluster, or bring back data that its API servers or its etcd cannot read.

/** Asks the etcd member of another master whether it runs. */
export const memberQuery = (layout: HostLayout, spec: ClusterSpec, { nodeAddress }: NodeIdentity): string[] => [
  ...[layout.etcdctl, ...etcdctl(etcdClientPkiOf(spec, layout), `https://${nodeAddress}:2379`)],
  ...['endpoint', 'status', '-w', 'json'],
];

/** Only a connection that was refused or never answered shows that no member runs. A failed handshake shows that one does. */
const isDown = ({ status, errors = '' }: HostQueryResult): boolean =>
  status !== 0 && /deadline exceeded|connection refused|no route to host/i.test(errors) && !/handshake|x509|tls:/i.test(errors);

/**
 * Refuses masters that a restore would leave out although they may still work: they would go on as a second cluster.
 * @param answers to `memberQuery`, by the name of the master that it is about
 * @param isResumed the API shows the nodes as they were in the backup then
 */
export function stillRunning(
  { observed: { hosts }, record }: FoundCluster,
  leftOut: readonly string[],
  answers: ReadonlyMap<string, HostQueryResult>,
  isResumed: boolean,
): Problem[] {
  const isReady = (name: string): boolean =>
    hosts.some(
      ({ api }) =>
        api?.kind === 'answers' && api.nodes.some((node) => node.ready && node.name === identityOf(record, name)?.hostname),
    );
  return leftOut.flatMap((host) => {
    const answer = answers.get(host);
    const runs = hosts.some((view) => view.host === host && view.etcd) || (answer !== undefined && !isDown(answer));
    return runs || (!isResumed && isReady(host)) ? [problem('restore.still-running', {}, { host })] : [];
  });
}

/** The specs of which parts may be in use. */
const specsIn = ({ spec, attempted = [] }: ClusterRecord): ClusterSpec[] => [spec, ...attempted];

/** The keys that a backup's Secrets need. */
function keysOf({ name, record, encryption }: Backup): readonly string[] {
  const specs = specsIn(record);
  if (encryption === undefined) return specs.some(encrypts) ? [ownKey] : [];
  // freed pages keep ciphertext long after encryption has ended; only the settings of a scheduled backup are not known for sure
  return isScheduled(name) || specs.some(encrypts)
    ? encryption.keys
    : encryption.keys.filter((key) => key !== ownKey && specs.some(encryptionOf));
}

/** Why the API servers could not read the Secrets of a backup. */
export function unreadableSecrets({ record, secretsKey }: FoundCluster, from: Backup): Problem[] {
  const keys = keysOf(from);
  const reads = keys.includes(ownKey) ? encrypts : (spec: ClusterSpec): boolean => encryptionOf(spec) !== undefined;
  if (keys.length > 0 && !specsIn(record).every(reads)) return [problem('restore.encrypted', {})];
  const needed = keys.includes(ownKey) ? from.encryption?.fingerprint : undefined;
  return needed === undefined || needed === secretsKey
    ? []
    : [problem('restore.other-key', { needed, found: secretsKey ?? '-' })];
}

/** Prints the images of a master's control plane, also while an unfinished restore has it stopped. */
export const versionsQuery = (layout: HostLayout): string[] => [
  ...controlPlaneQuery(layout),
  ...controlPlanePods.map(stoppedManifestOf),
];

/** Compares the versions of a backup with those that run: a restore replaces data, and no program. */
export function otherVersions(
  { record, backups, observed, masters }: FoundCluster,
  from: Backup,
  answerTo: AnswerTo,
): Pick<Intent, 'refused' | 'warnings'> {
  const recorded = record.spec.kubernetes.version;
  const images = masters.map(({ name: host, layout }) => answerTo({ host, argv: versionsQuery(layout) }).output);
  const runs = controlPlaneVersionsIn(images.join('\n')).at(-1) ?? recorded;
  const backup = kubernetesOf(from, backups);
  const isInUpgrade = runs !== recorded;
  if (minorOf(backup) > minorOf(runs))
    return { refused: [problem('restore.newer-version', { part: 'Kubernetes', backup, runs })], warnings: [] };
  if (minorOf(backup) < minorOf(runs) && !isInUpgrade)
    return { refused: [problem('restore.older-version', { name: from.name, backup, runs })], warnings: [] };
  const etcd = observed.hosts
    .flatMap((host) => versionIn(host.etcd?.version ?? '') ?? [])
    .sort(compareVersions)
    .at(-1);
  if (etcd !== undefined && minorOf(from.etcd.version) > minorOf(etcd))
    return { refused: [problem('restore.newer-version', { part: 'etcd', backup: from.etcd.version, runs: etcd })], warnings: [] };
  return { refused: [], warnings: isInUpgrade || backup !== runs ? [problem('restore.keeps-version', { backup, runs })] : [] };
}
