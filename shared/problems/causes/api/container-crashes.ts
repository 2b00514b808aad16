import type { KnownCause } from '../known-cause.ts';

/** A container ends again and again. The reason is in its own log. coredns/coredns#3662. */
export const containerCrashes: KnownCause = {
  id: 'container-crashes',
  of: 'kubelet',
  line: /restarting failed container=([\w.-]{1,63}) pod=(\w[\w.-]{0,252})_/,
  words: {
    en: (container = '', pod = '') => ({
      what: `The container ${container} ends again and again`,
      todo: [`Look at what it printed last, in the log of the pod ${pod}`],
    }),
    zh: (container = '', pod = '') => ({ what: `容器 ${container} 反复退出`, todo: [`在 Pod ${pod} 的日志中查看其最后的输出`] }),
  },
  commands: (...[, pod = '']) => [`tail -n 30 /var/log/pods/*_${pod}_*/*/*.log`],
};
