import type { KnownCause } from './known-cause.ts';

// Why the kubelet cannot mount a pod's volume. The reason is in the output of `mount`, at the end of the event.

export const mountHelperMissing: KnownCause = {
  id: 'mount-helper-missing',
  source: 'Linux',
  pattern: /-t (nfs|cifs|glusterfs|ceph)4? .{1,900}might need a \/sbin\/mount\./,
  messages: {
    en: (type = '') => ({
      what: `The node has no ${type} client: mount.${type} is missing`,
      remedies: ['Install the client on every node. For NFS the package is `nfs-utils` or `nfs-common`'],
    }),
    zh: (type = '') => ({
      what: `节点上没有 ${type} 客户端：缺少 mount.${type}`,
      remedies: ['在每个节点上安装该客户端。NFS 的软件包为 `nfs-utils` 或 `nfs-common`'],
    }),
  },
};

/** Servers give both answers for a path that they do not export to this client. */
export const nfsRefuses: KnownCause = {
  id: 'nfs-refuses',
  source: 'Linux',
  pattern: /mount\.nfs4?: (?:access denied by server|mounting \S{1,500} failed, reason given by server: No such file)/,
  messages: {
    en: () => ({
      what: 'The NFS server does not export this path to the node',
      remedies: ['Check that the directory exists on the server, and that `/etc/exports` allows the addresses of all nodes'],
    }),
    zh: () => ({
      what: 'NFS 服务器未向该节点导出此路径',
      remedies: ['检查服务器上是否存在该目录，以及 `/etc/exports` 是否允许所有节点的地址'],
    }),
  },
};

export const nfsUnreachable: KnownCause = {
  id: 'nfs-unreachable',
  source: 'Linux',
  pattern: /mount\.nfs4?: (?:Connection (?:timed out|refused)|No route to host|Network is unreachable|Failed to resolve server)/,
  messages: {
    en: () => ({
      what: 'The node cannot connect to the NFS server',
      remedies: [
        'Check the server’s address, that NFS is running there, and that firewalls allow port 2049',
        'The node resolves the server’s name, so the name of a Service does not work',
      ],
    }),
    zh: () => ({
      what: '节点无法连接 NFS 服务器',
      remedies: [
        '检查服务器地址、NFS 服务是否在运行，以及防火墙是否放行 2049 端口',
        '服务器名称由节点解析，因此不能使用 Service 的名称',
      ],
    }),
  },
};

/** From the init container of the add-on `nfs`. */
export const nfsNotWritable: KnownCause = {
  id: 'nfs-not-writable',
  source: 'Linux',
  pattern: /\/\.barque-check.{0,3}: (?:Permission denied|Read-only file system)/,
  messages: {
    en: () => ({
      what: 'The NFS server does not let the node write to the export',
      remedies: ['Export the directory with `rw,no_root_squash` in `/etc/exports`, and run `exportfs -ra` on the server'],
    }),
    zh: () => ({
      what: 'NFS 服务器不允许该节点写入共享目录',
      remedies: ['在 `/etc/exports` 中以 `rw,no_root_squash` 导出该目录，并在服务器上运行 `exportfs -ra`'],
    }),
  },
};
