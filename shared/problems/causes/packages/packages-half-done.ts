import type { KnownCause } from '../known-cause.ts';

/** An installation was interrupted. Nothing else can be installed before it is completed (dpkg(1)). */
export const packagesHalfDone: KnownCause = {
  id: 'packages-half-done',
  of: 'APT',
  line: /dpkg was interrupted, you must manually run/,
  words: {
    en: () => ({
      what: 'An earlier installation of packages was cut off on the host',
      todo: ['Have it finished, and resume the run'],
    }),
    zh: () => ({ what: '主机上先前的软件包安装被中断', todo: ['先完成该安装，然后继续运行'] }),
  },
  commands: () => ['dpkg --configure -a'],
};
