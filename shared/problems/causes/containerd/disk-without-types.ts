import type { KnownCause } from '../known-cause.ts';

/** An XFS file system that was created with ftype=0 cannot store images. moby/moby#36039 and #10294. */
export const diskWithoutTypes: KnownCause = {
  id: 'disk-without-types',
  of: 'containerd',
  line: /does not support d_type|upper fs needs to support d_type/,
  words: {
    en: () => ({
      what: 'The file system below containerd was made without `ftype=1` and cannot hold images',
      todo: [
        'Put the data on another file system (`storage.root`)',
        'Or make this one anew: `mkfs.xfs -n ftype=1`; all that is on it is lost',
      ],
    }),
    zh: () => ({
      what: 'containerd 所在的文件系统创建时未启用 `ftype=1`，无法存放镜像',
      todo: ['将数据放到其他文件系统（`storage.root`）', '或重新创建该文件系统：`mkfs.xfs -n ftype=1`，其上的所有数据会丢失'],
    }),
  },
  commands: () => ['findmnt --target /var/lib/barque/containerd', 'xfs_info /var/lib/barque/containerd | grep ftype'],
};
