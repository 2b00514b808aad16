import type { KnownCause } from '../known-cause.ts';

/** No node has as much processor time or memory left as a pod asks for (kube-scheduler). */
export const noRoomForPod: KnownCause = {
  id: 'no-room-for-pod',
  of: 'Kubernetes',
  line: /nodes are available: .{0,200}?\d{1,5} Insufficient ([\w.\/-]{0,63}\w)/,
  words: {
    en: (resource = '') => ({
      what: `No node has enough ${resource} left for a pod`,
      todo: ['Add a node or make one larger', 'Or remove pods that are not needed'],
    }),
    zh: (resource = '') => ({
      what: `没有节点有足够的 ${resource} 运行 Pod`,
      todo: ['增加节点或提高节点配置', '或移除不需要的 Pod'],
    }),
  },
};
