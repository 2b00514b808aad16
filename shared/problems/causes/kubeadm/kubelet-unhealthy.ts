import type { KnownCause } from '../known-cause.ts';

/** The kubelet did not become healthy in time. The reason is in its log. kubernetes/kubeadm#2693. */
export const kubeletUnhealthy: KnownCause = {
  id: 'kubelet-unhealthy',
  of: 'kubeadm',
  line: /\[kubelet-check\] The kubelet is not healthy after|failed while waiting for the kubelet to start|The HTTP call equal to 'curl -sSL http:\/\/\S{1,60}\/healthz' returned error/,
  words: {
    en: () => ({ what: 'The kubelet does not start', todo: ['Look in its log for the reason'] }),
    zh: () => ({ what: 'kubelet 未能启动', todo: ['在其日志中查找原因'] }),
  },
  commands: () => ['journalctl --unit kubelet --lines 100 --no-pager'],
};
