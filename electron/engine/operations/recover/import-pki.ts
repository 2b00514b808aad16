import { z } from 'zod';
import { parseBackupTime } from '../../../../shared/cluster/backups/backup.ts';
import { rotationPhases } from '../../../../shared/cluster/certificates/ca-change.ts';
import type { Leaf } from '../../../../shared/cluster/certificates/leaves.ts';
import type { ClusterRecord } from '../../../../shared/cluster/record.ts';
import type { Site } from '../../../../shared/cluster/site.ts';
import { encryptionKey, pkiNames } from '../../../../shared/model/pki-names.ts';
import { tryParseJson } from '../../../../shared/model/text/json.ts';
import { publishedAnnotation } from '../../../../shared/operations/planner/publish-ca.ts';
import { changeOf } from '../../../../shared/operations/unfinished/rules.ts';
import { quickKubectl } from '../../cluster/health/kubernetes.ts';
import { hasExpiredCa, isCaKey, toStoredRotation, withPhaseCas, withSigner } from '../../cluster/material/ca-generations.ts';
import { saveClusterPki } from '../../cluster/material/cluster-material.ts';
import { readEncryptionKey } from '../../cluster/material/encryption-key.ts';
import { reissueLeafCertificates } from '../../cluster/material/reissue.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { run } from '../../node/verbs.ts';
import type { ClusterPki } from '../../secrets/pki/cluster-pki.ts';
import { type CaChangeRecord, deleteCaChange, isRotationKey, saveCaChange } from '../../workspace/ca-change.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { type CaEvidence, findKey, inferExtended, inferProgress, inferRotation, type Progress } from './infer-ca-change.ts';
import { readNodePkis } from './read-pki.ts';

const { etcdAuthority, kubernetesAuthority } = pkiNames;

/** A cluster's certificates and keys. During a CA change its CAs are those that the current phase installs. */
export interface ImportedPki {
  readonly pki: ClusterPki;
  readonly change: CaChangeRecord | undefined;
}

/** What the workspace has before the import. */
interface Known {
  readonly stored: ClusterPki | undefined;
  readonly change?: CaChangeRecord | undefined;
}

/**
 * Reads a cluster's PKI from its masters and etcd hosts, with the CA extension or rotation that they are in. Keys that no master has are taken
 * from the workspace if they match. Changes nothing.
 */
export async function readClusterPki(
  site: Site,
  record: ClusterRecord,
  { stored, change: local }: Known,
  fleet: Pick<Fleet, 'nodes'>,
  signal: AbortSignal,
): Promise<ImportedPki> {
  const [nodes, published, secretsKey] = await Promise.all([
    readNodePkis(site, fleet, signal),
    readPublishedCa(site, record, fleet, signal),
    readEncryptionKey(site, fleet, signal),
  ]);
  const evidence: CaEvidence = {
    masters: nodes.filter(({ master }) => master),
    workers: nodes.filter(({ master }) => !master),
    unread: record.nodes.filter(({ name }) => !nodes.some((node) => node.name === name)),
    published,
    recorded: findRecordedProgress(record),
    keys: Object.entries(stored?.secrets ?? {}).flatMap(([name, key]) => (isCaKey(name) ? [key] : [])),
    earlier: local?.rotation?.old ?? stored?.certificates ?? {},
    isEtcdStacked: site.spec.etcd.topology === 'stacked',
  };
  const merged: ClusterPki = { certificates: {}, secrets: secretsKey === undefined ? {} : { [encryptionKey]: secretsKey } };
  // the masters come last, so that their CAs count
  for (const { pki } of [...evidence.masters, ...evidence.workers.filter(({ etcd }) => etcd)].toReversed()) {
    Object.assign(merged.certificates, pki.certificates);
    Object.assign(merged.secrets, pki.secrets);
  }

  const progress = inferProgress(evidence);
  if (progress === undefined) {
    const etcdKey = findKey(evidence, merged.certificates[etcdAuthority.certificate] ?? '');
    const secrets = { ...(etcdKey !== undefined && { [etcdAuthority.key]: etcdKey }), ...merged.secrets };
    return { pki: { ...merged, secrets }, change: undefined };
  }
  const now = new Date();
  const wasExpired = !progress.isPaused && evidence.masters.some(({ pki }) => hasExpiredCa(pki, now));
  // the certificates that the other workspace has issued for this phase are unknown
  const started = { startedAt: now.toISOString(), isIssued: false, wasExpired };
  if (progress.phase === 'extend')
    return { pki: withSigner(merged, inferExtended(evidence)), change: { ...progress, ...started } };

  const { generations, ...state } = inferRotation(evidence, progress);
  const { rotation, keys } = toStoredRotation(generations);
  const newCa = rotation.new[kubernetesAuthority.certificate];
  const isSameRotation = newCa !== undefined && newCa === local?.rotation?.new[kubernetesAuthority.certificate];
  const times = isSameRotation ? { startedAt: local.startedAt, trustedAt: local.trustedAt } : {};
  const { certificates, secrets } = withPhaseCas(merged, generations, state.phase);
  return { pki: { certificates, secrets: { ...secrets, ...keys } }, change: { ...state, ...started, ...times, rotation } };
}

/** Only the request of a rotation names a phase. */
function findRecordedProgress({ operations }: ClusterRecord): Progress | undefined {
  const run = operations?.unfinished.findLast((one) => ['ca-expiry', 'ca-keys'].includes(changeOf(one)));
  return run && { phase: rotationPhases.find((phase) => phase === run.request['phase']) ?? 'extend', isPaused: run.isPaused };
}

const annotated = z.object({ metadata: z.object({ annotations: z.record(z.string(), z.string()).optional() }) });
const clusterInfo = annotated.extend({ data: z.object({ kubeconfig: z.string() }) });
const deployment = z.object({ spec: z.object({ template: annotated }) });

/** Undefined if no CA change has published anything that can be read. */
async function readPublishedCa(
  { first: { name, layout } }: Site,
  { renewedAt, restore }: ClusterRecord,
  { nodes }: Pick<Fleet, 'nodes'>,
  signal: AbortSignal,
): Promise<CaEvidence['published']> {
  // after a restore the objects may be those of the backup
  if (renewedAt === undefined || (restore && parseBackupTime(restore.requestedAt) > renewedAt)) return undefined;
  const get = (namespace: string, ...object: readonly string[]) =>
    run(10, quickKubectl(layout, '--namespace', namespace, 'get', ...object, '--ignore-not-found', '-o', 'json'));
  const queries = [get('kube-public', 'configmap', 'cluster-info'), get('kube-system', 'deployment', 'coredns')];
  const [info, dns] = (await nodes.get(name)?.request(queries, signal)) ?? [];
  const { metadata, data } = clusterInfo.safeParse(tryParseJson(info?.output ?? '')).data ?? {};
  const [, ca] = /certificate-authority-data: (\S+)/.exec(data?.kubeconfig ?? '') ?? [];
  if (ca === undefined || dns?.status !== 0) return undefined;
  const restartedBy = deployment.safeParse(tryParseJson(dns.output)).data?.spec.template.metadata.annotations?.[
    publishedAnnotation
  ];
  const hasEnded = dns.output.trim() === '' || restartedBy === metadata?.annotations?.[publishedAnnotation];
  return { ca: Buffer.from(ca, 'base64').toString(), hasEnded };
}

/** Reissues the leaf certificates that the workspace has the keys for. Expired CAs sign none; their extension reissues all. */
export async function reissueAfterImport(
  { pki, change }: ImportedPki,
  { spec }: Pick<Site, 'spec'>,
  leaves: readonly Leaf[],
  signal: AbortSignal,
): Promise<ClusterPki> {
  const now = new Date();
  if (hasExpiredCa(pki, now)) return pki;
  // the new CA signs the admin certificate only once every API server trusts it
  const isTrusted = change?.phase !== 'trust' || change.isPaused;
  const secrets = Object.fromEntries(Object.entries(pki.secrets).filter(([name]) => isTrusted || !isRotationKey(name)));
  const possible = leaves.filter(({ signer }) => signer !== 'etcd' || etcdAuthority.key in secrets);
  const reissued = await reissueLeafCertificates({ ...pki, secrets }, spec, possible, now, signal);
  return { ...reissued, secrets: { ...pki.secrets, ...reissued.secrets } };
}

/** Replaces the workspace's CAs and its CA change. Keys are erased last, so that an interrupted import can be repeated. */
export async function saveImportedPki(workspace: Workspace, { pki, change }: ImportedPki, stored: ClusterPki | undefined) {
  if (change) await saveCaChange(workspace.dir, change);
  await saveClusterPki(workspace, pki, stored);
  const obsolete = (await workspace.vault.names()).filter((name) => isCaKey(name) && !(name in pki.secrets));
  if (obsolete.length > 0) await workspace.vault.remove(obsolete);
  if (!change) await deleteCaChange(workspace);
}
