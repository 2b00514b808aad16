import type { KnownCause } from '../known-cause.ts';

/** The kubelet evicts pods because there is hardly any memory left (node-pressure eviction). */
export const memoryPressure: KnownCause = {
  id: 'memory-pressure',
  of: 'kubelet',
  line: /The node was low on resource: memory|node (?:has|had) conditions?: \[MemoryPressure\]|KubeletHasInsufficientMemory/,
  words: {
    en: () => ({
      what: 'The node has hardly any memory left: pods are removed from it',
      todo: ['See what uses the memory, or give the node more'],
    }),
    zh: () => ({ what: '节点内存几乎耗尽：Pod 正被驱逐', todo: ['查看内存被什么占用，或为节点增加内存'] }),
  },
  commands: () => ['free -h'],
};
