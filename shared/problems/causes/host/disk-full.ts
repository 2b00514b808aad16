import type { KnownCause } from '../known-cause.ts';

/** A file system has no free space or no free inodes (ENOSPC in errno(3)). etcd-io/etcd#2819 shows how etcd fails then. */
export const diskFull: KnownCause = {
  id: 'disk-full',
  of: 'Linux',
  line: /^(?!.*(?:inotify|\/sys\/fs\/cgroup)).*no space left on device/i,
  words: {
    en: () => ({
      what: 'A disk of the host is full',
      todo: ['See which file system is full and what has filled it, and free space there'],
    }),
    zh: () => ({ what: '主机磁盘已满', todo: ['查看哪个文件系统已满、被什么占用，并释放空间'] }),
  },
  commands: () => ['df -h', 'df -i', 'journalctl --disk-usage'],
};
