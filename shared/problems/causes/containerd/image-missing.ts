import type { KnownCause } from '../known-cause.ts';

/** An image is not on the node and cannot be pulled. enix/kube-image-keeper#60 shows the lines. */
export const imageMissing: KnownCause = {
  id: 'image-missing',
  of: 'kubelet',
  line: /(?:Back-off pulling image|[Ff]ailed to pull (?:and unpack )?image|Container image) \\{0,3}"([\w.:\/@-]{1,200})\\{0,3}"(?!.{0,40}already present)/,
  words: {
    en: (image = '') => ({
      what: `The image ${image} is not on the node and cannot be pulled`,
      todo: [
        {
          cli: 'See whether the bundle has it (`barque doctor`), and resume the run, which brings missing images again',
          window: 'See whether the bundle has it, and resume the run, which brings missing images again',
        },
        'If it comes from a registry, see whether the node reaches that',
      ],
    }),
    zh: (image = '') => ({
      what: `节点上没有镜像 ${image}，也无法拉取`,
      todo: [
        {
          cli: '检查离线包中是否包含它（`barque doctor`），然后继续运行，会重新导入缺少的镜像',
          window: '检查离线包中是否包含它，然后继续运行，会重新导入缺少的镜像',
        },
        '如果来自镜像仓库，检查节点能否访问该仓库',
      ],
    }),
  },
};
