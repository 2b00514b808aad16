import { mountOf } from '../cluster/facts/mount-of.ts';
import type { HostFacts } from '../model/facts.ts';
import { layout } from '../model/layout.ts';
import { problem } from '../problems/problem.ts';
import { quotaOf } from '../spec/etcd-quota.ts';
import { blocker, type HostCheck, refusal, warning } from './check.ts';

const gb = 1e9;
/**
 * The space that each needs to begin with: images, containers and logs; etcd's database of a usual cluster; what pods keep on
 * the node; the blobs until the hand-over; the programs.
 */
const least = { containerd: 5 * gb, etcd: 2 * gb, kubelet: gb, state: 2 * gb, programs: gb };
/** The kubelet evicts pods where less of a file system is free, unless the site has settings of its own (evictionHard in its defaults). */
const free = { containerd: 0.15, etcd: 0, kubelet: 0.1, state: 0, programs: 0 };
/** With less a disk is full, and not even the programs or etcd's first log files fit: that cannot be accepted. */
const hopeless = 0.1 * gb;
type Part = keyof typeof least;
/** With one decimal, rounded down: too little must never look like enough. */
const tenths = (n: number) => Math.floor(n * 10) / 10;
/** File systems of other machines. */
const remote = /^(nfs\d?|cifs|smb\d?|ceph|9p|fuse\.(glusterfs|sshfs|ceph|s3fs|juicefs))$/;

/** The file systems for the data: enough space for each part, none of another machine for etcd, and none for images that cannot hold them. */
export const disks: HostCheck = {
  id: 'disks',
  name: { en: 'File systems', zh: '文件系统' },
  run: ({ spec, cluster, nodes }) =>
    nodes
      .filter(({ facts }) => facts.cluster !== cluster)
      .flatMap(({ name: host, master, storage, facts: { mounts } }) => {
        const images = mountOf(storage.containerd, mounts);
        const etcd = master ? mountOf(storage.etcd, mounts) : undefined;
        const paths: Partial<Record<Part, string>> = {
          containerd: storage.containerd,
          ...(master && { etcd: storage.etcd }),
          ...{ kubelet: storage.kubelet, state: layout.state, programs: layout.bin },
        };
        const quota = quotaOf(spec) ?? 0;
        const evicts = spec.merge.kubeadm.kubelet['evictionHard'] === undefined;
        const full = (['containerd', 'etcd', 'kubelet', 'state', 'programs'] as const).flatMap((part) => {
          const path = paths[part];
          const mount = path === undefined ? undefined : mountOf(path, mounts);
          if (path === undefined || mount === undefined) return [];
          const bytes = least[part] + (evicts ? free[part] * mount.sizeBytes : 0);
          return mount.freeBytes < bytes ? [{ mount, path, bytes }] : [];
        });
        return [
          ...unusableMounts(mounts, Object.values(paths)).map((found) =>
            (found.option === 'ro' ? blocker : refusal)(problem('check.mount-option', found, { host })),
          ),
          ...full
            // parts on one file system are one finding, of the part that needs most
            .filter(({ mount }, at) => full.findIndex((one) => one.mount === mount) === at)
            .map(({ mount, path, bytes }) =>
              (mount.freeBytes < hopeless ? refusal : blocker)(
                problem(
                  'check.space',
                  { path, freeGb: tenths(mount.freeBytes / gb), expectedGb: Math.ceil((bytes / gb) * 10) / 10 },
                  { host },
                ),
              ),
            ),
          // few clusters ever reach the quota, so this stops nothing
          ...(etcd && etcd.freeBytes < quota && !full.some(({ mount }) => mount === etcd)
            ? [warning(problem('check.etcd-quota', { path: storage.etcd, free: etcd.freeBytes, quota }, { host }))]
            : []),
          ...(etcd && remote.test(etcd.type)
            ? [refusal(problem('check.etcd-disk', { path: storage.etcd, type: etcd.type }, { host }))]
            : []),
          ...(images && remote.test(images.type)
            ? [refusal(problem('check.image-disk', { path: storage.containerd, type: images.type }, { host }))]
            : []),
          ...(images?.fileTypes === false
            ? [refusal(problem('check.file-types', { path: storage.containerd, mount: images.path }, { host }))]
            : []),
        ];
      }),
  remedy: ({ code, params: { path, mount, option } }) => {
    if (code === 'check.mount-option' && option === 'noexec' && typeof mount === 'string' && plainPath.test(mount))
      return [`mount -o remount,exec ${mount}`, 'grep -n noexec /etc/fstab'];
    if (code !== 'check.space') return [];
    return typeof path === 'string' && plainPath.test(path) ? ['df -h', `du -xh -d 1 ${path} | sort -h | tail`] : ['df -h'];
  },
};

/**
 * The file systems whose options prevent a deployment, each once. Containers run from an overlay, so `noexec` matters only for the
 * programs. A read-only one may be harmless: on an immutable system the path is a link to another.
 */
function unusableMounts(
  mounts: HostFacts['mounts'],
  data: readonly string[],
): { path: string; mount: string; option: 'noexec' | 'ro' }[] {
  const programs = [layout.bin, layout.cniBin];
  const having = (option: 'noexec' | 'ro', paths: readonly string[]) =>
    paths
      .flatMap((path) => {
        const mount = mountOf(path, mounts);
        return mount?.options?.includes(option) ? [{ path, mount: mount.path, option }] : [];
      })
      .filter(({ mount }, at, all) => all.findIndex((one) => one.mount === mount) === at);
  return [...having('noexec', programs), ...having('ro', [...programs, ...data])];
}

const plainPath = /^\/[A-Za-z0-9/._-]*$/;
