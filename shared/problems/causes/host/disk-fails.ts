import type { KnownCause } from '../known-cause.ts';

/** The disk cannot read or write some blocks (EIO in errno(3)). */
export const diskFails: KnownCause = {
  id: 'disk-fails',
  of: 'Linux',
  // not a terminal or a file of the kernel
  line: /^(?!.*(?: \/(?:proc|sys)\/|\/dev\/(?:ptmx|pts|tty))).*?(?:: input\/output error|blk_update_request: I\/O error|Buffer I\/O error on dev)/i,
  words: {
    en: () => ({
      what: 'A disk of the host fails',
      todo: [
        'Look in the kernel log for the disk, and replace it',
        'On a virtual machine, ask whoever runs the storage below it',
      ],
    }),
    zh: () => ({ what: '主机磁盘发生故障', todo: ['在内核日志中找出该磁盘并更换', '如果是虚拟机，请联系底层存储的管理员'] }),
  },
  commands: () => ['journalctl --dmesg --priority err'],
};
