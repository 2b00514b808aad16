import type { KnownCause } from '../known-cause.ts';

/**
 * containerd runs without the CRI plugin, which Kubernetes needs. containerd/containerd#4581 and #8139,
 * kubernetes/kubernetes#131164.
 */
export const criOff: KnownCause = {
  id: 'cri-off',
  of: 'containerd',
  line: /unknown service runtime\.v1(?:alpha2)?\.(?:RuntimeService|ImageService)/,
  words: {
    en: () => ({
      what: 'containerd runs without its Kubernetes plugin (CRI)',
      todo: [
        'Look in the log of containerd for why `io.containerd.grpc.v1.cri` was not loaded',
        'Where another containerd of the host answers: take `cri` out of `disabled_plugins` in `/etc/containerd/config.toml`',
      ],
    }),
    zh: () => ({
      what: 'containerd 未加载 Kubernetes 插件（CRI）',
      todo: [
        '在 containerd 日志中查找 `io.containerd.grpc.v1.cri` 未加载的原因',
        '如果应答的是主机上的另一个 containerd：从 `/etc/containerd/config.toml` 的 `disabled_plugins` 中去掉 `cri`',
      ],
    }),
  },
  commands: () => ['journalctl --unit barque-containerd --grep cri --lines 20 --no-pager'],
};
