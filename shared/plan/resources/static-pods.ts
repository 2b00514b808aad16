import { comment } from '../../model/text/shell-words.ts';
import type { ResourceKind } from './resource-kind.ts';

/**
 * Static pods of the control plane on their own node, each running since the last change of the files in `watch`, and with the flags in
 * `flags`. A container with older files is ended, and the kubelet starts it again. Where the manifest itself has changed the kubelet
 * does both: it is given `kubeletSeconds` for it, since a container that ends before would start again with the former manifest.
 */
export interface StaticPodsResource {
  readonly kind: 'static-pods';
  /** The Kubernetes node name. */
  readonly node: string;
  /** Such as `kube-apiserver`: the pod is called `COMPONENT-NODE`. */
  readonly pods: readonly { readonly component: string; readonly watch: readonly string[]; readonly flags?: readonly string[] }[];
  readonly kubeletSeconds?: number;
  /** How long a container may take to end by itself: an API server waits a minute for those who watch it. */
  readonly graceSeconds: number;
  readonly timeoutSeconds: number;
}

const components = ({ pods }: StaticPodsResource): string[] => pods.map(({ component }) => component);

export const staticPods: ResourceKind<StaticPodsResource> = {
  called: 'static pods',
  about: (resource) => components(resource).join(', '),
  words: { en: 'static pods', zh: '静态 Pod' },
  line: (resource) => `static pods ${components(resource).join(' ')}`,
  does: { en: "restarts the control plane's pods", zh: '重启控制平面的 Pod' },
  chinese: {
    'not seen running': '未见运行',
    'runs with older files': '使用旧文件运行',
    'with these': '使用这些文件',
    'not ready': '未就绪',
    ready: '就绪',
  },
  shell: (resource) => comment(`static pods ${components(resource).join(', ')}: the kubelet starts them`),
};
