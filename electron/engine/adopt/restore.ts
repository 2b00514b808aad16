import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import { apiVersionOf } from '../../../shared/adopt/assess.ts';
import { checkEncryptionKeys, findKeysAt } from '../../../shared/adopt/encryption.ts';
import { type EtcdMember, kubeletUnit, staticPodNames } from '../../../shared/adopt/layout.ts';
import { isMaster, type ObservedCluster, type ObservedHost } from '../../../shared/adopt/observed.ts';
import { swapMemberScript } from '../../../shared/adopt/scripts.ts';
import type { AdoptedBackup, AdoptedHost } from '../../../shared/adopt/stored.ts';
import { formatBackupName, parseBackupTime, snapshotTimeoutSeconds } from '../../../shared/cluster/backups/backup.ts';
import { ctr } from '../../../shared/model/host-layout.ts';
import { digest as imageId } from '../../../shared/model/scalars.ts';
import { tryParseJson } from '../../../shared/model/text/json.ts';
import { problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import type { Node } from '../node/node.ts';
import { run, uploadBlob } from '../node/verbs.ts';
import { concurrently } from '../util/concurrently.ts';
import { readBackupKey, snapshotFile } from '../workspace/backups/backups.ts';
import { verifyBackupFile } from '../workspace/backups/save-snapshot.ts';
import { decryptChunks } from '../workspace/backups/sealed-file.ts';
import {
  awaitReady,
  type CareContext,
  type CarePlan,
  commandFailed,
  makeWorkDirectory,
  mustRun,
  type PlannedStep,
  stepOn,
  stopPods,
  systemctl,
  unreachableProblems,
} from './care.ts';
import { readEncryptionConfig } from './inspect-host.ts';
import { listAdoptedBackups, readBackupKeys } from './store.ts';

type MemberHost = ObservedHost & { readonly etcd: EtcdMember };
/** A program that restores snapshots, and the reference of the image that has it. */
interface Tool {
  readonly name: 'etcdutl' | 'etcdctl';
  readonly image: string;
}

/** Inside the data directory, which may be a file system of its own: the restored member is then moved by a rename. */
const workDirectoryOf = ({ etcd }: MemberHost): string => `${etcd.dataDirectory}/barque-restore`;

/**
 * Plans the restore of a backup on the cluster's etcd members. Every member restores the snapshot beside its data before anything
 * is stopped, so a full disk or a damaged snapshot causes no outage.
 * @throws {ProblemError} `adopt.unknown-backup`, `adopt.cannot-restore`, `adopt.encryption-key`, `backup.unreadable`, and those of unreachable masters
 */
export async function planRestore(context: CareContext, name: string): Promise<CarePlan> {
  const { workspace, cluster, authority, nodeOf, signal } = context;
  const backups = (await listAdoptedBackups(workspace)).filter((one) => one.authority === authority);
  const backup = backups.find((one) => one.name === name);
  const key = backup && (await readBackupKey(workspace, name));
  if (!backup || !key)
    throw new ProblemError(problem('adopt.unknown-backup', { name, known: backups.slice(0, 10).map((one) => one.name) }));
  const members = cluster.hosts.filter((host): host is MemberHost => host.etcd !== undefined);
  refuseMismatch(cluster, members, backup);
  const file = snapshotFile(workspace, name, key, backup.snapshot);
  const usedKeys = await verifyBackupFile(file, signal);
  const configs = await Promise.all(
    cluster.hosts.filter(isMaster).map((host) => readEncryptionConfig(nodeOf(host), host, signal)),
  );
  const keysThen = (await readBackupKeys(workspace, name)) ?? findKeysAt(configs, parseBackupTime(name));
  const { blockers, risks } = checkEncryptionKeys(configs, usedKeys, keysThen);
  throwAll(blockers);
  const tools = await concurrently(members, members.length, async (host) => ({
    ...host,
    ...(await findTool(nodeOf(host), host, signal)),
  }));
  const canBump = tools.every((host) => host.canBump);
  const now = new Date();
  // the same for all members; a new token gives them a new cluster ID, so that a member with the old data cannot join them
  const common = [
    `--initial-cluster=${members.flatMap(({ etcd }) => etcd.peerUrls.split(',').map((url) => `${etcd.name}=${url}`)).join(',')}`,
    `--initial-cluster-token=barque-${formatBackupName(now)}`,
    ...(canBump ? [`--bump-revision=${revisionBump(backup, now)}`, '--mark-compacted'] : []),
  ];
  const prepare = async (host: MemberHost & { readonly tool: Tool }) => {
    const [node, directory] = [nodeOf(host), workDirectoryOf(host)];
    const { digest, size } = backup.snapshot;
    await makeWorkDirectory(node, directory, 2 * size, signal);
    await node.request([uploadBlob(digest, 'none', { size, open: () => decryptChunks(file) }, directory)], signal);
    const args = [
      'snapshot',
      'restore',
      `${directory}/${digest.replace('sha256:', '')}`,
      `--data-dir=${directory}/data`,
      ...common,
    ];
    const own = [`--name=${host.etcd.name}`, `--initial-advertise-peer-urls=${host.etcd.peerUrls}`];
    const command = toolCommand(host, host.tool, [...args, ...own], directory);
    await mustRun(node, `${host.tool.name} snapshot restore`, snapshotTimeoutSeconds(size, 300), command, signal);
  };
  // the copies have the cluster's Secrets, and take the disk space that may have been lacking
  const removingCopiesOnFailure = (step: PlannedStep): PlannedStep => ({
    ...step,
    run: () =>
      step.run().catch(async (error: unknown) => {
        const remove = (host: MemberHost) =>
          nodeOf(host).request([run(60, ['rm', '-rf', workDirectoryOf(host)])], AbortSignal.timeout(30_000));
        await Promise.allSettled(members.map(remove));
        throw error;
      }),
  });
  const previousOf = ({ etcd }: MemberHost) => `${etcd.dataDirectory}/barque-before-restore-${formatBackupName(now)}`;
  const swap = async (host: MemberHost) => {
    const directory = workDirectoryOf(host);
    await mustRun(
      nodeOf(host),
      'mv',
      300,
      swapMemberScript(host.etcd.dataDirectory, `${directory}/data`, previousOf(host)),
      signal,
    );
    await mustRun(nodeOf(host), 'rm', 300, ['rm', '-rf', directory], signal);
  };
  const controlPlane = cluster.hosts.filter((host) => isMaster(host) || host.etcd !== undefined);
  const workers = cluster.hosts.filter(
    (host) => !unitsOf(host).includes(kubeletUnit) && host.probe.units.get(kubeletUnit)?.isActive,
  );
  return {
    steps: [
      ...stepOn('prepare-restore', tools, [name], prepare).map(removingCopiesOnFailure),
      ...stepOn('stop-control-plane', controlPlane, [], (host) => stop(nodeOf(host), host, signal)),
      ...stepOn('swap-data', members, members.map(previousOf), swap),
      ...stepOn('start-control-plane', controlPlane, [], (host) =>
        systemctl(nodeOf(host), ['start', '--no-block', ...unitsOf(host)], signal),
      ),
      ...stepOn('await-ready', controlPlane, [], (host) => awaitReady(context, host)),
      ...stepOn('restart-kubelets', workers, [], (host) => systemctl(nodeOf(host), ['restart', kubeletUnit], signal)),
    ],
    notices: ['data-lost', 'api-down', ...(canBump ? [] : (['revision-not-bumped'] as const))],
    warnings: unreachableProblems(cluster),
    risks,
  };
}

/** Raises the revision to ten for each millisecond since 1970: above any that clients have seen, also after earlier restores. */
const revisionBump = ({ etcd }: AdoptedBackup, now: Date): number => Math.max(1e9, now.getTime() * 10 - Number(etcd.revision));

export function refuseMismatch(
  { hosts, unreachable }: ObservedCluster,
  members: readonly MemberHost[],
  backup: AdoptedBackup,
): void {
  const refuse = (found: string, expected: string) => new ProblemError(problem('adopt.cannot-restore', { found, expected }));
  // A master that keeps running would serve the old data from its cache, and a host without roles may be one. An address that only
  // etcd has named may be a removed member's; the members are compared below.
  const mayBeMaster = ({ roles, name, address, addresses }: AdoptedHost) =>
    roles.length === 0 ? name !== address || addresses.length === 0 : roles.some((role) => role !== 'worker');
  throwAll(unreachable.flatMap(({ entry, problems }) => (mayBeMaster(entry) ? problems : [])));
  const describe = (urls: readonly string[]) =>
    `etcd: ${
      urls
        .flatMap((one) => one.split(','))
        .sort()
        .join(', ') || '-'
    }`;
  const found = describe(members.map(({ etcd }) => etcd.peerUrls));
  if (found !== describe(backup.etcd.members)) throw refuse(found, describe(backup.etcd.members));
  const unmanaged = hosts.find(({ etcdMembers = [] }) => etcdMembers.length > members.length)?.etcdMembers;
  if (unmanaged) throw refuse(describe(unmanaged), found);
  const minor = (version: string) => version.split('.').slice(0, 2).join('.');
  const other = hosts
    .filter(isMaster)
    .map(apiVersionOf)
    .find((version) => minor(version) !== minor(backup.kubernetes));
  if (other !== undefined) throw refuse(`Kubernetes ${other}`, `Kubernetes ${minor(backup.kubernetes)}`);
  if (members.some(({ etcd }) => etcd.flags.get('wal-dir'))) throw refuse('etcd --wal-dir', 'etcd --data-dir');
  if (members.some(({ etcd, runtime }) => !etcd.unit && runtime.name === 'crio')) throw refuse('CRI-O', 'containerd, Docker');
}

/** A program of the member's own etcd: on the host, or in a container of its image that has `directory` mounted. */
function toolCommand(
  { etcd: { runsAs, unit }, layout, runtime }: MemberHost,
  { name: tool, image }: Tool,
  args: readonly string[],
  directory?: string,
): string[] {
  const variable = 'ETCDCTL_API=3';
  if ('executable' in runsAs) return ['env', variable, layout[tool], ...args];
  if (unit || runtime.name === 'docker') {
    const mount = directory === undefined ? [] : [`--volume=${directory}:${directory}`];
    const options = [
      '--rm',
      '--network=none',
      '--security-opt=label=disable',
      `--env=${variable}`,
      ...mount,
      `--entrypoint=${tool}`,
    ];
    return ['docker', 'run', ...options, '--', image, ...args];
  }
  const mount = directory === undefined ? [] : ['--mount', `type=bind,src=${directory},dst=${directory},options=rbind:rw`];
  // ctr does not add the default registry
  const reference = /^(sha256:|[^/]*[.:][^/]*\/)/.test(image) ? image : `docker.io/${image}`;
  return ctr(layout, 'run', '--rm', '--env', variable, ...mount, reference, `barque-${randomUUID()}`, tool, ...args);
}

const imageStatus = z.object({ status: z.object({ id: imageId }) });

/** The ID of a member's image. The kubelet's image service may store it under another name than the manifest's. */
async function resolveImage(node: Node, { etcd: { runsAs, unit }, runtime }: MemberHost, signal: AbortSignal): Promise<string> {
  if (!('image' in runsAs)) return '';
  if (unit || runtime.imageService === '') return runsAs.image;
  const query = ['crictl', `--image-endpoint=${runtime.imageService}`, 'inspecti', '--output=json', runsAs.image];
  const [{ output }] = await node.request([run(30, query)], signal);
  return imageStatus.safeParse(tryParseJson(output)).data?.status.id ?? runsAs.image;
}

/** etcdutl restores since etcd 3.5, and etcdctl until 3.5. Only later patch releases can bump the revision. */
export async function findTool(node: Node, host: MemberHost, signal: AbortSignal): Promise<{ tool: Tool; canBump: boolean }> {
  const image = await resolveImage(node, host, signal);
  let errors = '';
  for (const name of ['etcdutl', 'etcdctl'] as const) {
    const tool = { name, image };
    const [help] = await node.request([run(120, toolCommand(host, tool, ['snapshot', 'restore', '--help']))], signal);
    const text = help.output + help.errors;
    if (text.includes('--initial-cluster-token')) return { tool, canBump: text.includes('--bump-revision') };
    errors += help.errors;
  }
  throw commandFailed(node, 'etcdutl snapshot restore --help', 1, errors);
}

/** The units that run a host's control plane and etcd member. */
const unitsOf = (host: ObservedHost): string[] => [
  ...(isMaster(host) || (host.etcd && !host.etcd.unit) ? [kubeletUnit] : []),
  ...(host.etcd?.unit ? [host.etcd.unit.name] : []),
];

/** With the kubelet stopped, static pods stay down without a change to their manifests. */
async function stop(node: Node, host: ObservedHost, signal: AbortSignal): Promise<void> {
  const units = unitsOf(host);
  if (units.includes(kubeletUnit)) await systemctl(node, ['stop', kubeletUnit], signal);
  // the runtime may still be starting a container that the kubelet has requested
  for (let attempt = 1; await stopPods(node, staticPodNames, signal); attempt++)
    if (attempt === 5) throw commandFailed(node, 'kill', 1, 'the control plane keeps restarting');
  for (const unit of units.filter((one) => one !== kubeletUnit)) await systemctl(node, ['stop', unit], signal);
}
