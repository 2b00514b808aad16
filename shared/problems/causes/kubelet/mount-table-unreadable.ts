import type { KnownCause } from '../known-cause.ts';

/** A mount has a space in its options, so its line has more than six fields. Shares of Windows hosts are the usual ones. */
export const mountTableUnreadable: KnownCause = {
  id: 'mount-table-unreadable',
  of: 'kubelet',
  line: /wrong number of fields \(expected 6, got \d{1,3}\)/,
  words: {
    en: () => ({
      what: 'The kubelet cannot read a line of /proc/mounts',
      todo: [
        'Find the mount whose line does not have six fields; often it is a network share with a space in its options',
        'Unmount it, or mount it without the space, and restart the kubelet',
      ],
    }),
    zh: () => ({
      what: 'kubelet 无法解析 /proc/mounts 中的某一行',
      todo: [
        '找出字段数不是六个的挂载项；通常是挂载选项中含有空格的网络共享',
        '将其卸载，或去掉空格后重新挂载，然后重启 kubelet',
      ],
    }),
  },
  commands: () => ["awk 'NF != 6' /proc/mounts"],
};
