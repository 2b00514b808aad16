import type { KnownCause } from '../known-cause.ts';

/** The program was built for another processor (ENOEXEC in errno(3)). openshift/installer#1816 shows it for a kernel module. */
export const otherArchitecture: KnownCause = {
  id: 'other-architecture',
  of: 'Linux',
  // not a module of another kernel
  line: /^(?!.*(?:could not insert)).*?(?:exec format error|no match for platform in manifest)/i,
  words: {
    en: () => ({
      what: 'A program or image is for another processor architecture',
      todo: [
        'See the architecture of the host (`uname -m`), and choose a bundle that was made for it',
        'If it is the right one, the host lost its power while images were unpacked: stop `barque-containerd`, move `/var/lib/barque/containerd` (or your `storage.containerd`) away, and resume the run',
      ],
    }),
    zh: () => ({
      what: '程序或镜像适用于其他处理器架构',
      todo: [
        '查看主机架构（`uname -m`），并选用为其制作的离线包',
        '如果架构正确，则是解压镜像期间断电所致：停止 `barque-containerd`，移走 `/var/lib/barque/containerd`（或您设置的 `storage.containerd`），然后继续运行',
      ],
    }),
  },
};
