import type { KnownCause } from '../known-cause.ts';

/** The container runtime has not answered the kubelet for three minutes. kubernetes/kubernetes#45419 and #61117. */
export const runtimeHangs: KnownCause = {
  id: 'runtime-hangs',
  of: 'kubelet',
  // after each start it says that the PLEG "has yet to be successful"
  line: /PLEG is not healthy: pleg was last seen active/,
  words: {
    en: () => ({
      what: 'The container runtime of the node hangs',
      todo: ['See whether the host is overloaded or its disk slow', 'Restart the container runtime; running containers go on'],
    }),
    zh: () => ({
      what: '节点的容器运行时无响应',
      todo: ['检查主机是否过载或磁盘缓慢', '重启容器运行时；正在运行的容器不受影响'],
    }),
  },
  commands: () => ['uptime', 'systemctl restart barque-containerd'],
};
