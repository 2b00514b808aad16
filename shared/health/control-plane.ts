import { isListedMember } from '../cluster/etcd-lineage.ts';
import { areUsableSettings, mentionsWalDirectory, mergesWalDirectory, usesRecordedDirectory } from '../cluster/etcd-storage.ts';
import type { Answer } from '../cluster/health-report.ts';
import { isServing } from '../cluster/state.ts';
import { findCauses } from '../causes/recognise.ts';
import type { EtcdDamage } from './problems/cluster.ts';
import type { EtcdMember } from '../model/observed.ts';
import { problem } from '../problems/problem.ts';
import { apiPort } from '../spec/resolve.ts';
import { critical, type Diagnosis, when } from './diagnosis.ts';
import { isExpected } from './drift.ts';
import { etcdDatabase, etcdWalDirectory, type ExaminedNode, isActive, stateMarkerFiles } from './inspection.ts';
import { etcdSettingsPath, etcdUnitOrPod } from './tracked.ts';
import { manifestPath } from '../model/host-layout.ts';
import { etcdFilesOn } from '../spec/etcd-files.ts';
import type { Components } from './evidence.ts';

export const isListeningOn = ({ node }: Pick<ExaminedNode, 'node'>, port: number): boolean =>
  node.facts.listeners.some((one) => one.protocol === 'tcp' && one.port === port);

/**
 * Determines whether each control plane component of a node works: `yes`, `no` or `unknown`.
 * @param faultyPaths the paths of the node's missing files and expired certificates
 * @param isNotReady whether the API shows the mirror pod with this name as not Ready
 */
export function assessComponents(
  examined: ExaminedNode,
  faultyPaths: ReadonlySet<string>,
  isNotReady: (pod: string) => boolean,
): Components {
  const { spec, node, view, tracked, inspection } = examined;
  const { layout } = node;
  const isAnyFaulty = (...paths: readonly string[]): boolean => paths.some((path) => faultyPaths.has(path));
  // without client binaries or credentials Barque cannot query, and a server that listens may be healthy
  const probeResult = (works: boolean, cannotQuery: boolean, port: number): Answer =>
    works ? 'yes' : cannotQuery && isListeningOn(examined, port) ? 'unknown' : 'no';
  const stackedEtcdPki = `${layout.kubernetesPki}/etcd`;
  const { ca, client } = etcdFilesOn(spec, layout);
  const etcdClientFiles = [layout.etcdctl, ca, client.certificate, client.key, `${stackedEtcdPki}/ca.crt`];
  const healthcheckClient = `${stackedEtcdPki}/healthcheck-client`;
  const cannotQueryEtcd = isAnyFaulty(...etcdClientFiles, `${healthcheckClient}.crt`, `${healthcheckClient}.key`);
  const kubeconfigs: Readonly<Record<string, string>> = {
    'kube-controller-manager': layout.controllerManagerConf,
    'kube-scheduler': layout.schedulerConf,
  };
  const assessPod = (pod: string): Answer => {
    if (pod === 'kube-apiserver')
      return probeResult(view.api?.kind === 'answers', isAnyFaulty(layout.adminConf, layout.kubectl), apiPort(spec));
    // a stopped kubelet leaves its pods running, and their status outdated
    if (!inspection.running.has(pod) || (isActive(inspection, layout.kubeletUnit) && isNotReady(`${pod}-${node.hostname}`)))
      return 'no';
    // the pod still uses the kubeconfig that it started with, which may predate the expired file
    const expiry = inspection.certificates.get(kubeconfigs[pod] ?? '') ?? Infinity;
    return expiry < node.facts.clockMs ? 'unknown' : 'yes';
  };
  const pods = tracked.staticPods.filter((pod) => pod !== 'etcd' && isExpected(examined, manifestPath(layout, pod)));
  return new Map([
    ...(node.etcd ? [['etcd', probeResult(isServing(view.etcd), cannotQueryEtcd, 2379)] as const] : []),
    ...pods.map((pod) => [pod, assessPod(pod)] as const),
  ]);
}

/** The flags of a node's etcd member, if they were read. An interrupted repair leaves the manifest in its marker file. */
export const findEtcdSettings = ({ spec, node, inspection }: ExaminedNode): string | undefined =>
  [etcdSettingsPath(spec, node.layout), stateMarkerFiles.repair]
    .map((path) => inspection.texts.get(path))
    .find((text = '') => areUsableSettings(spec, text));

const damageByCause: Readonly<Record<string, EtcdDamage>> = {
  'etcd-data-damaged': 'damaged',
  'etcd-data-gone': 'missing',
  'etcd-member-removed': 'removed',
};

/**
 * Diagnoses the data of a node's etcd member. An unresponsive member alone is no evidence of damage: that needs a missing
 * database file or write-ahead log, a matching log line, or a member list without it.
 * @param members as a member with a quorum lists them
 */
export function diagnoseEtcdDamage(examined: ExaminedNode, members: readonly EtcdMember[] | undefined): EtcdDamage | undefined {
  const { spec, node, view, inspection } = examined;
  const settings = findEtcdSettings(examined);
  if (!node.etcd || !usesRecordedDirectory(spec, node, settings)) return undefined;
  if ((inspection.files.get(etcdDatabase(node))?.size ?? 0) === 0) return 'missing';
  if (members && !isListedMember(members, node) && !isServing(view.etcd)) return 'removed';
  if (view.etcd !== undefined) return view.etcd.learner ? 'learner' : undefined;
  // a start without data leaves an empty database, and the kubelet deletes the log of that start with its pod
  // (an external member has its journal, and may have its `wal-dir` from a drop-in)
  const needsWal = spec.etcd.topology === 'stacked' && !mentionsWalDirectory(settings) && !mergesWalDirectory(spec);
  if (needsWal && !inspection.files.has(etcdWalDirectory(node))) return 'missing';
  const log = inspection.logs.get(etcdUnitOrPod(spec, node.layout)) ?? [];
  const sinceLastStart = log.slice(log.findLastIndex((line) => line.includes('ready to serve client requests')) + 1);
  return findCauses(sinceLastStart).flatMap(({ cause }) => damageByCause[cause.id] ?? [])[0];
}

/** The masters that share no key for ServiceAccount tokens with at least half of all masters. */
export function accountKeyFindings(nodes: readonly ExaminedNode[]): Diagnosis[] {
  const masters = nodes.flatMap(({ node, inspection: { accountKeys = [] } }) =>
    accountKeys.length > 0 ? [{ host: node.name, keys: accountKeys }] : [],
  );
  return masters.flatMap(({ host, keys }) => {
    const others = masters.filter((other) => !other.keys.some((key) => keys.includes(key))).map((other) => other.host);
    return when(2 * others.length >= masters.length, () =>
      critical('works', problem('health.account-key-differs', { others }, { host }), { affects: 'tokens' }),
    );
  });
}
