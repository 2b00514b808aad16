import type { KnownCause } from './known-cause.ts';

/**
 * containerd runs without the CRI plugin, which Kubernetes needs. containerd/containerd#4581 and #8139,
 * kubernetes/kubernetes#131164.
 */
export const criDisabled: KnownCause = {
  id: 'cri-off',
  source: 'containerd',
  pattern: /unknown service runtime\.v1(?:alpha2)?\.(?:RuntimeService|ImageService)/,
  messages: {
    en: () => ({
      what: 'containerd is running without its CRI plugin',
      remedies: [
        'Check the containerd log for why `io.containerd.grpc.v1.cri` was not loaded',
        'If the host runs its own containerd, remove `cri` from `disabled_plugins` in `/etc/containerd/config.toml`',
      ],
    }),
    zh: () => ({
      what: 'containerd 未加载 Kubernetes 插件（CRI）',
      remedies: [
        '在 containerd 日志中查找 `io.containerd.grpc.v1.cri` 未加载的原因',
        '如果应答的是主机上的另一个 containerd：从 `/etc/containerd/config.toml` 的 `disabled_plugins` 中去掉 `cri`',
      ],
    }),
  },
  commands: () => ['journalctl --unit barque-containerd --grep cri --lines 20 --no-pager'],
};

/** An XFS file system that was created with ftype=0 cannot store images. moby/moby#36039 and #10294. */
export const xfsWithoutFtype: KnownCause = {
  id: 'disk-without-types',
  source: 'containerd',
  pattern: /does not support d_type|upper fs needs to support d_type/,
  messages: {
    en: () => ({
      what: 'containerd’s file system was created without `ftype=1` and cannot store images',
      remedies: [
        'Put the data on another file system (`storage.root`)',
        'Or recreate the file system: `mkfs.xfs -n ftype=1`; this erases all its files',
      ],
    }),
    zh: () => ({
      what: 'containerd 所在的文件系统创建时未启用 `ftype=1`，无法存放镜像',
      remedies: ['将数据放到其他文件系统（`storage.root`）', '或重新创建该文件系统：`mkfs.xfs -n ftype=1`，其上的所有数据会丢失'],
    }),
  },
  commands: () => ['findmnt --target /var/lib/barque/containerd', 'xfs_info /var/lib/barque/containerd | grep ftype'],
};

/** containerd uses systemd's cgroups and the kubelet does not. containerd/containerd#4857, kubernetes-sigs/kubespray#8122. */
export const cgroupPathMismatch: KnownCause = {
  id: 'cgroup-path',
  source: 'runc',
  pattern: /expected cgroupsPath to be of format/,
  messages: {
    en: () => ({
      what: 'containerd and the kubelet use different cgroup drivers',
      remedies: ['Set `cgroupDriver: systemd` in `/var/lib/kubelet/config.yaml`, and find out who changed it'],
    }),
    zh: () => ({
      what: 'containerd 与 kubelet 使用的 cgroup 驱动不同',
      remedies: ['在 `/var/lib/kubelet/config.yaml` 中设置 `cgroupDriver: systemd`，并查明是谁修改了它'],
    }),
  },
  commands: () => ['grep cgroupDriver /var/lib/kubelet/config.yaml'],
};

/** runc needs a newer libseccomp than the host has. opencontainers/runc#3413, easzlab/kubeasz#1181. */
export const libseccompTooOld: KnownCause = {
  id: 'seccomp-old',
  source: 'runc',
  pattern:
    /undefined symbol: seccomp_\w{1,40}|runc did not terminate successfully: exit status 127|error while loading shared libraries: libseccomp/,
  messages: {
    en: () => ({
      what: 'libseccomp on the host is missing or too old for runc',
      remedies: ['Install libseccomp 2.5 or newer', 'Or choose a bundle with a statically linked runc'],
    }),
    zh: () => ({
      what: '主机的 libseccomp 版本过低或缺失，runc 无法运行',
      remedies: ['安装 libseccomp 2.5 或更高版本', '或选用包含静态链接 runc 的离线包'],
    }),
  },
};

/** containerd's database is damaged, for example by a power cut. containerd/containerd#9929, #3347 and #7247. */
export const containerdDataDamaged: KnownCause = {
  id: 'containerd-data-damaged',
  source: 'containerd',
  pattern:
    /panic: (?:invalid page type|invalid freelist page|freepages: failed to get all reachable pages|assertion failed: Page expected to be)|failed to recover state: failed to (?:reserve|get metadata|load|add)/,
  messages: {
    en: () => ({
      what: 'The containerd or etcd database is corrupt, most likely after a power failure',
      remedies: [
        'For containerd’s database: stop `barque-containerd`, rename `/var/lib/barque/containerd` (or your `storage.containerd`), and resume the run, which imports the images again',
        'For etcd’s database: provided the other masters are healthy, remove this master from the cluster and rejoin it',
      ],
    }),
    zh: () => ({
      what: '数据库已损坏，很可能是断电所致',
      remedies: [
        '如果是 containerd 的数据库：停止 `barque-containerd`，移走 `/var/lib/barque/containerd`（或您设置的 `storage.containerd`），然后继续运行，镜像会重新导入',
        '如果是 etcd 的数据库：在其他成员健康时，将此 master 从集群移除，再重新加入',
      ],
    }),
  },
};

/** The registry uses HTTP, but containerd is configured for HTTPS. containerd/containerd#4938. */
export const registryPlainHttp: KnownCause = {
  id: 'registry-plain-http',
  source: 'containerd',
  pattern: /server gave HTTP response to HTTPS client/,
  messages: {
    en: () => ({
      what: 'The registry does not use TLS',
      remedies: ['Allow plain HTTP in the settings (`registry.plainHttp`), or give the registry a certificate'],
    }),
    zh: () => ({ what: '镜像仓库未使用 TLS', remedies: ['在配置中注明（`registry.plainHttp`），或为镜像仓库配置证书'] }),
  },
};

/** The registry has no such image, or this login may not pull it (containerd prints the same message for both). */
export const registryRefuses: KnownCause = {
  id: 'registry-refuses',
  source: 'containerd',
  pattern:
    /pull access denied|insufficient_scope: authorization failed|no basic auth credentials|(?:failed to authorize: |failed to resolve reference ).{0,700}401 Unauthorized/,
  messages: {
    en: () => ({
      what: 'The registry denied the pull: the image does not exist, or the credentials were rejected',
      remedies: [
        'Check that the image exists in the configured registry project (`registry.project`)',
        'Check that the registry credentials have pull access (`registry.login`)',
      ],
    }),
    zh: () => ({
      what: '镜像仓库拒绝提供镜像：没有该镜像，或登录被拒绝',
      remedies: [
        '检查镜像是否在仓库中、是否位于配置所写的项目（`registry.project`）',
        '检查该账号是否有读取权限（`registry.login`）',
      ],
    }),
  },
};

/**
 * The pause image is not on the host, and cannot be pulled without internet. kubernetes/website#46015, kubernetes/kubeadm#2801.
 */
export const sandboxImageMissing: KnownCause = {
  id: 'sandbox-image-missing',
  source: 'containerd',
  pattern: /failed to get sandbox image \\{0,3}"([\w.:\/@-]{1,200})/,
  messages: {
    en: (image = '') => ({
      what: `The image ${image} is not on the host`,
      remedies: [
        'Resume the run: it imports missing images again',
        'If the image disappears again, find out what deletes images on the host',
      ],
    }),
    zh: (image = '') => ({
      what: `主机上没有镜像 ${image}`,
      remedies: ['继续运行：会重新导入缺少的镜像', '如果再次发生，查明是什么删除了主机上的镜像'],
    }),
  },
};

/** An image is not on the node and cannot be pulled. enix/kube-image-keeper#60 shows the lines. */
export const imageMissing: KnownCause = {
  id: 'image-missing',
  source: 'kubelet',
  pattern:
    /(?:Back-off pulling image|[Ff]ailed to pull (?:and unpack )?image|Container image) \\{0,3}"([\w.:\/@-]{1,200})\\{0,3}"(?!.{0,40}already present)/,
  messages: {
    en: (image = '') => ({
      what: `The image ${image} is not on the node and cannot be pulled`,
      remedies: [
        {
          cli: 'Check whether the bundle contains the image (`barque doctor`), and resume the run, which reimports missing images',
          ui: 'Check whether the bundle contains the image, and resume the run, which reimports missing images',
        },
        'If the image comes from a registry, check that the node can reach that registry',
      ],
    }),
    zh: (image = '') => ({
      what: `节点上没有镜像 ${image}，也无法拉取`,
      remedies: [
        {
          cli: '检查离线包中是否包含它（`barque doctor`），然后继续运行，会重新导入缺少的镜像',
          ui: '检查离线包中是否包含它，然后继续运行，会重新导入缺少的镜像',
        },
        '如果来自镜像仓库，检查节点能否访问该仓库',
      ],
    }),
  },
};

/** containerd does not run, or a client uses the wrong socket. kubernetes/kubeadm#1495. */
export const runtimeUnreachable: KnownCause = {
  id: 'runtime-silent',
  source: 'containerd',
  // every kubelet's cAdvisor tries the sockets of all runtimes
  pattern:
    /^(?!.*(?:container factory)).*?(?:dial unix (\/[\w.\/-]{1,200}containerd\.sock): connect: (?:no such file or directory|connection refused))/,
  messages: {
    en: (socket = '') => ({
      what: `containerd is not responding at ${socket}`,
      remedies: [
        'Check the containerd log to find out why it is down',
        'If containerd is running, the client is using the wrong socket: Barque’s is `/run/barque/containerd/containerd.sock`',
      ],
    }),
    zh: (socket = '') => ({
      what: `containerd 在 ${socket} 无应答`,
      remedies: [
        '在其日志中查明未运行的原因',
        '如果它在运行，则访问了错误的路径：Barque 的位于 `/run/barque/containerd/containerd.sock`',
      ],
    }),
  },
  commands: () => ['journalctl --unit barque-containerd --lines 50 --no-pager'],
};
