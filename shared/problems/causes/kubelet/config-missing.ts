import type { KnownCause } from '../known-cause.ts';

/** The kubelet was started before kubeadm had written its configuration. Until then it restarts again and again (kubernetes/kubernetes, cmd/kubelet/app/server.go). */
export const configMissing: KnownCause = {
  id: 'config-missing',
  of: 'kubelet',
  line: /failed to load kubelet config file.{1,300}no such file or directory/i,
  words: {
    en: () => ({
      what: 'The kubelet has no configuration: this host has not joined the cluster',
      todo: ['Resume the run: joining writes it'],
    }),
    zh: () => ({ what: 'kubelet 没有配置文件：此主机尚未加入集群', todo: ['继续运行：加入集群时会写入配置'] }),
  },
};
