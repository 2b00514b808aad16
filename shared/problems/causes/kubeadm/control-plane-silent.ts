import type { KnownCause } from '../known-cause.ts';

/**
 * The kubelet runs, but a component of the control plane does not start. The reason is in the log of its container.
 * kubernetes/kubeadm#2693.
 */
export const controlPlaneSilent: KnownCause = {
  id: 'control-plane-silent',
  of: 'kubeadm',
  line: /^\s{0,8}timed out waiting for the condition|error execution phase wait-control-plane.{1,200}timed out waiting for the condition|failed while waiting for the control plane to start(?::.{0,1500}?(kube-apiserver) check failed|: \[?(kube-[a-z-]{1,30}) check failed)?|\[api-check\] The API server is not healthy after|\[control-plane-check\] (kube-[a-z-]{1,30}) is not healthy after/,
  words: {
    en: (component = '') => ({
      what: `${component || 'A component of the control plane'} does not come up`,
      todo: ['See how its container ended, and what it printed last'],
    }),
    zh: (component = '') => ({ what: `${component || '控制平面组件'} 未能启动`, todo: ['查看其容器如何退出，以及最后的输出'] }),
  },
  commands: () => ['ls -t /var/log/pods/kube-system_*/*/*.log | head', 'journalctl --unit kubelet --lines 100 --no-pager'],
};
