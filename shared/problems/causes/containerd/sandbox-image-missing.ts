import type { KnownCause } from '../known-cause.ts';

/**
 * The pause image is not on the host, and cannot be pulled without internet. kubernetes/website#46015, kubernetes/kubeadm#2801.
 */
export const sandboxImageMissing: KnownCause = {
  id: 'sandbox-image-missing',
  of: 'containerd',
  line: /failed to get sandbox image \\{0,3}"([\w.:\/@-]{1,200})/,
  words: {
    en: (image = '') => ({
      what: `The image ${image} is not on the host`,
      todo: ['Resume the run: it brings missing images again', 'If it happens again, see what removes images from the host'],
    }),
    zh: (image = '') => ({
      what: `主机上没有镜像 ${image}`,
      todo: ['继续运行：会重新导入缺少的镜像', '如果再次发生，查明是什么删除了主机上的镜像'],
    }),
  },
};
