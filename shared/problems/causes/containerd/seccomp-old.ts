import type { KnownCause } from '../known-cause.ts';

/** runc needs a newer libseccomp than the host has. opencontainers/runc#3413, easzlab/kubeasz#1181. */
export const seccompOld: KnownCause = {
  id: 'seccomp-old',
  of: 'runc',
  line: /undefined symbol: seccomp_\w{1,40}|runc did not terminate successfully: exit status 127|error while loading shared libraries: libseccomp/,
  words: {
    en: () => ({
      what: 'The libseccomp of the host is too old for runc, or missing',
      todo: ['Install libseccomp 2.5 or newer', 'Or choose a bundle with a statically linked runc'],
    }),
    zh: () => ({
      what: '主机的 libseccomp 版本过低或缺失，runc 无法运行',
      todo: ['安装 libseccomp 2.5 或更高版本', '或选用包含静态链接 runc 的离线包'],
    }),
  },
};
