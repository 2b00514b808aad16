import type { KnownCause } from '../known-cause.ts';

/** A state file cannot be read, mostly after a power cut. kubernetes/kubernetes#135711 and #86676. */
export const checkpointDamaged: KnownCause = {
  id: 'checkpoint-damaged',
  of: 'kubelet',
  line: /could not restore state from checkpoint: (?!configured policy)(?:.{1,400}checkpoint file \\{0,3}"(\/[\w.\/-]{1,200}_state))?/,
  words: {
    en: (path = '') => ({
      what: `A state file of the kubelet is damaged${path && `: ${path}`}`,
      todo: [
        'Move the file that its log names away, and restart the kubelet, which writes it anew',
        'If pods on this node have exclusive CPUs or memory, drain it first',
      ],
    }),
    zh: (path = '') => ({
      what: `kubelet 的状态文件已损坏${path && `：${path}`}`,
      todo: ['移走其日志中指出的文件并重启 kubelet，它会重新生成该文件', '如果此节点上有独占 CPU 或内存的 Pod，请先排空节点'],
    }),
  },
  commands: (path = '') => (path ? [`mv ${path} ${path}.damaged`, 'systemctl restart kubelet'] : []),
};
