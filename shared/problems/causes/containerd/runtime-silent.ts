import type { KnownCause } from '../known-cause.ts';

/** containerd does not run, or a program asks at the wrong place. kubernetes/kubeadm#1495. */
export const runtimeSilent: KnownCause = {
  id: 'runtime-silent',
  of: 'containerd',
  // every kubelet's cAdvisor tries the sockets of all runtimes
  line: /^(?!.*(?:container factory)).*?(?:dial unix (\/[\w.\/-]{1,200}containerd\.sock): connect: (?:no such file or directory|connection refused))/,
  words: {
    en: (socket = '') => ({
      what: `containerd does not answer at ${socket}`,
      todo: [
        'See in its log why it does not run',
        'If it runs, the program asks at the wrong place: that of Barque is at `/run/barque/containerd/containerd.sock`',
      ],
    }),
    zh: (socket = '') => ({
      what: `containerd 在 ${socket} 无应答`,
      todo: [
        '在其日志中查明未运行的原因',
        '如果它在运行，则访问了错误的路径：Barque 的位于 `/run/barque/containerd/containerd.sock`',
      ],
    }),
  },
  commands: () => ['journalctl --unit barque-containerd --lines 50 --no-pager'],
};
