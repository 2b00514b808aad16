import assert from 'node:assert/strict';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { run } from '../../command.ts';
import { off, on, onNode } from '../../lab.ts';
import { isRunning } from '../../nodes.ts';
import { files } from '../../settings.ts';
import { getObjects, isReady } from '../kubectl.ts';
import type { Stage } from '../stage.ts';
import { until } from '../until.ts';
import type { ClusterInUse } from './cluster-in-use.ts';

/** Waits until every node that is not in `except` is Ready, according to the endpoint. */
export async function waitForNodesReady(
  { stage, cluster, kubectl }: ClusterInUse,
  except: readonly string[] = [],
): Promise<void> {
  const wanted = cluster.nodes.map(({ name }) => name).filter((name) => !except.includes(name));
  const areReady = async () => {
    const ready = new Set((await getObjects(kubectl, 'nodes')).filter(isReady).map((node) => node.metadata.name));
    const notReady = wanted.filter((name) => !ready.has(name));
    assert.deepEqual(notReady, [], 'not Ready');
    return true;
  };
  await until(`${wanted.join(', ')} are Ready`, 180, areReady, stage.signal);
}

/** Changes a host's name permanently. Stops systemd-hostnamed, which would otherwise exit later by itself. */
export const renameHost =
  (node: string, name: string) =>
  async ({ stage }: ClusterInUse) => {
    await onNode(stage.lab, node, `hostnamectl set-hostname ${name} && systemctl stop systemd-hostnamed`);
  };

const staticPod = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const listApiServers =
  'for d in /proc/[0-9]*; do read -r comm 2>/dev/null <"$d/comm" && [ "$comm" = kube-apiserver ] && echo "$d"; done; :';

/** How long no API server has answered before the apply, in seconds. */
const downSeconds = 120;

/** Breaks the API server on every master by an edit, which no apply undoes; etcd continues. */
export async function breakApiServers({ stage, masters }: ClusterInUse): Promise<void> {
  const { lab, signal } = stage;
  await Promise.all(
    masters.map((master) => onNode(lab, master, `sed -i 's/^    - kube-apiserver$/&\\n    - --unheard-of/' ${staticPod}`)),
  );
  const haveExited = async () => {
    const found = await Promise.all(masters.map((master) => onNode(lab, master, listApiServers)));
    return found.join('').trim() === '' || undefined;
  };
  await until('every API server has ended', 120, haveExited, signal);
  await sleep(downSeconds * 1000, undefined, { signal });
}

/** Reverts that edit, and waits until all nodes are Ready. */
export async function repairApiServers(inUse: ClusterInUse): Promise<void> {
  const revertEdit = `sed -i /--unheard-of/d ${staticPod}`;
  await Promise.all(inUse.masters.map((master) => onNode(inUse.stage.lab, master, revertEdit)));
  await waitForNodesReady(inUse);
}

/** Paths of a cluster on a host, below its two file systems in the lab. */
const clusterPaths = [
  ...['etc/kubernetes', 'etc/etcd', 'etc/barque', 'etc/cni', 'opt/barque', 'opt/cni'].map((path) => `upper/${path}`),
  ...['barque-*', 'kubelet.service*', '*.wants/barque-*', '*.wants/kubelet.service'].map(
    (name) => `upper/etc/systemd/system/${name}`,
  ),
  ...['barque', 'etcd', 'kubelet'].map((name) => `disks/var/lib/${name}`),
];

/** Waits until a node that boots accepts logins of all users: pam_nologin admits only root at first. */
export const waitForLogins = ({ lab, signal }: Pick<Stage, 'lab' | 'signal'>, node: string): Promise<string> =>
  until(`${node} accepts logins`, 90, () => onNode(lab, node, 'test ! -e /run/nologin'), signal);

/** Simulates a reinstalled machine: nothing of the cluster is left or running, but its SSH keys are the same. */
export async function reinstall({ lab, signal }: Stage, node: string, { mayBeClean = false } = {}): Promise<void> {
  if (await isRunning(lab, node)) await off(lab, node);
  const toDelete = await glob(files.node(lab, node), clusterPaths);
  assert.ok(mayBeClean || toDelete.length >= 10, `too few cluster files: ${toDelete.join(', ')}`);
  await run('rm', ['-rf', '--one-file-system', ...toDelete]);
  await on(lab, node, { wait: false, signal });
  await waitForLogins({ lab, signal }, node);
}

/** The same, and waits until the other nodes work. */
export const emptyDisk = (node: string) => async (inUse: ClusterInUse) => {
  await reinstall(inUse.stage, node);
  await waitForNodesReady(inUse, [node]);
};

/** Cuts the power of all machines at the same time and turns it on again, without waiting for the cluster. */
export async function restartAll({ stage, cluster }: ClusterInUse): Promise<void> {
  const { lab, signal } = stage;
  const names = cluster.nodes.map(({ name }) => name);
  await Promise.all(names.map((name) => off(lab, name)));
  for (const name of names) await on(lab, name, { wait: false, signal });
  await Promise.all(names.map((name) => until(`${name} answers by SSH`, 90, () => onNode(lab, name, 'echo up'), signal)));
}

/** The paths below a directory that match the patterns. */
async function glob(directory: string, patterns: readonly string[]): Promise<string[]> {
  const script = 'cd "$1" && shift && for pattern; do compgen -G "$pattern"; done; :';
  const found = await run('bash', ['-c', script, 'glob', directory, ...patterns]);
  return found.split('\n').flatMap((path) => (path === '' ? [] : [join(directory, path)]));
}
