import type { KnownCause } from '../known-cause.ts';

/** After a disk error, the kernel makes a file system read-only (EROFS in errno(3), errors=remount-ro in ext4(5)). */
export const readOnly: KnownCause = {
  id: 'read-only',
  of: 'Linux',
  // not what is read-only inside a container
  line: /^(?!.*(?: \/(?:proc|sys|tmp)\/|rootfs)).*?(?:Remounting filesystem read-only|: read-only file system)/i,
  words: {
    en: () => ({
      what: 'A file system of the host is read-only',
      todo: [
        'Look in the kernel log for an error of the disk or of the file system',
        'Repair the file system, and restart the host',
      ],
    }),
    zh: () => ({ what: '主机的文件系统为只读', todo: ['在内核日志中查找磁盘或文件系统错误', '修复文件系统并重启主机'] }),
  },
  commands: () => ['journalctl --dmesg --priority err', 'findmnt --options ro'],
};
