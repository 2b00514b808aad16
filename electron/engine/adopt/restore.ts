import { randomUUID } from 'node:crypto';
import { apiVersionOf } from '../../../shared/adopt/assess.ts';
import { type EtcdMember, kubeletUnit, staticPodNames } from '../../../shared/adopt/layout.ts';
import { isMaster, type ObservedCluster, type ObservedHost } from '../../../shared/adopt/observed.ts';
import { swapMemberScript } from '../../../shared/adopt/scripts.ts';
import type { AdoptedBackup } from '../../../shared/adopt/stored.ts';
import { formatBackupName, snapshotTimeoutSeconds } from '../../../shared/cluster/backups/backup.ts';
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
import { listAdoptedBackups } from './store.ts';

type MemberHost = ObservedHost & { readonly etcd: EtcdMember };
type Tool = 'etcdutl' | 'etcdctl';

/** Inside the data directory, which may be a file system of its own: the restored member is then moved by a rename. */
const workDirectoryOf = ({ etcd }: MemberHost): string => `${etcd.dataDirectory}/barque-restore`;

/**
 * Plans the restore of a backup on the cluster's etcd members. Every member restores the snapshot beside its data before anything
 * is stopped, so a full disk or a damaged snapshot causes no outage.
 * @throws {ProblemError} `adopt.unknown-backup`, `adopt.cannot-restore`, `backup.unreadable`, and those of unreachable masters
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
  await verifyBackupFile(file, signal);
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
    await mustRun(node, `${host.tool} snapshot restore`, snapshotTimeoutSeconds(size, 300), command, signal);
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
    (host) => !isMaster(host) && !host.pods.etcd && host.probe.units.get(kubeletUnit)?.isActive,
  );
  return {
    steps: [
      ...stepOn('prepare-restore', tools, [name], prepare).map(removingCopiesOnFailure),
      ...stepOn('stop-control-plane', controlPlane, [], (host) => stop(nodeOf(host), host, signal)),
      ...stepOn('swap-data', members, members.map(previousOf), swap),
      ...stepOn('start-control-plane', controlPlane, [], (host) =>
        systemctl(nodeOf(host), ['start', '--no-block', ...unitsOf(host)], signal),
      ),
      ...stepOn('await-ready', controlPlane, [], (host) => awaitReady(nodeOf(host), signal)),
      ...stepOn('restart-kubelets', workers, [], (host) => systemctl(nodeOf(host), ['restart', kubeletUnit], signal)),
    ],
    notices: ['data-lost', 'api-down', ...(canBump ? [] : (['revision-not-bumped'] as const))],
    warnings: unreachableProblems(cluster),
  };
}

/** Raises the revision to ten for each millisecond since 1970: above any that clients have seen, also after earlier restores. */
const revisionBump = ({ etcd }: AdoptedBackup, now: Date): number => Math.max(1e9, now.getTime() * 10 - Number(etcd.revision));

function refuseMismatch({ hosts, unreachable }: ObservedCluster, members: readonly MemberHost[], backup: AdoptedBackup): void {
  const refuse = (found: string, expected: string) => new ProblemError(problem('adopt.cannot-restore', { found, expected }));
  // a master that keeps running would serve the old data from its cache
  throwAll(
    unreachable.flatMap(({ entry: { roles }, problems }) => (roles.includes('master') || roles.includes('etcd') ? problems : [])),
  );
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
  if (members.some(({ pods, runtime }) => pods.etcd && runtime.name === 'crio')) throw refuse('CRI-O', 'containerd, Docker');
}

/** A program of the member's own etcd: on the host, or in a container of the static pod's image that has `directory` mounted. */
function toolCommand(
  { etcd: { runsAs }, layout, runtime }: MemberHost,
  tool: Tool,
  args: readonly string[],
  directory?: string,
): string[] {
  const variable = 'ETCDCTL_API=3';
  if ('unit' in runsAs) return ['env', variable, layout[tool], ...args];
  if (runtime.name === 'docker') {
    const mount = directory === undefined ? [] : [`--volume=${directory}:${directory}`];
    const options = [
      '--rm',
      '--network=none',
      '--security-opt=label=disable',
      `--env=${variable}`,
      ...mount,
      `--entrypoint=${tool}`,
    ];
    return ['docker', 'run', ...options, '--', runsAs.image, ...args];
  }
  const mount = directory === undefined ? [] : ['--mount', `type=bind,src=${directory},dst=${directory},options=rbind:rw`];
  // ctr does not add the default registry
  const image = /^[^/]*[.:][^/]*\//.test(runsAs.image) ? runsAs.image : `docker.io/${runsAs.image}`;
  const ctr = [layout.ctr, '-a', layout.containerdSocket, '-n', 'k8s.io'];
  return [...ctr, 'run', '--rm', '--env', variable, ...mount, image, `barque-${randomUUID()}`, tool, ...args];
}

/** etcdutl restores since etcd 3.5, and etcdctl until 3.5. Only later patch releases can bump the revision. */
async function findTool(node: Node, host: MemberHost, signal: AbortSignal): Promise<{ tool: Tool; canBump: boolean }> {
  let errors = '';
  for (const tool of ['etcdutl', 'etcdctl'] as const) {
    const [help] = await node.request([run(120, toolCommand(host, tool, ['snapshot', 'restore', '--help']))], signal);
    const text = help.output + help.errors;
    if (text.includes('--initial-cluster-token')) return { tool, canBump: text.includes('--bump-revision') };
    errors += help.errors;
  }
  throw commandFailed(node, 'etcdutl snapshot restore --help', 1, errors);
}

/** The units that run a host's control plane and etcd member. */
const unitsOf = (host: ObservedHost): string[] => [
  ...(isMaster(host) || host.pods.etcd ? [kubeletUnit] : []),
  ...(host.etcd && 'unit' in host.etcd.runsAs ? [host.etcd.runsAs.unit] : []),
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
