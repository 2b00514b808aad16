import { comment } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/**
 * Control plane static pods on their node. Each must have started since the files in `watch` last changed, and run with `flags`.
 * A container with stale files is stopped, and the kubelet restarts it. If the manifest itself changed, the kubelet gets
 * `replaceTimeoutSeconds` to replace the pod, because a container stopped earlier would restart with the old manifest.
 */
export interface StaticPodsResource {
  readonly kind: 'static-pods';
  /** The Kubernetes node name. */
  readonly node: string;
  /** Such as `kube-apiserver`: the pod is called `COMPONENT-NODE`. */
  readonly pods: readonly { readonly component: string; readonly watch: readonly string[]; readonly flags?: readonly string[] }[];
  readonly replaceTimeoutSeconds?: number;
  /** The grace period for a container to exit. An API server would wait a minute for its open watches. */
  readonly graceSeconds: number;
  readonly timeoutSeconds: number;
}

const components = ({ pods }: StaticPodsResource): string[] => pods.map(({ component }) => component);

export const staticPods: ResourceKind<StaticPodsResource> = {
  namePrefix: 'static pods',
  subject: (resource) => components(resource).join(', '),
  label: { en: 'static pods', zh: '静态 Pod' },
  format: (resource) => `static pods ${components(resource).join(' ')}`,
  action: { en: "restarts the control plane's pods", zh: '重启控制平面的 Pod' },
  chineseTerms: {
    'not seen running': '未见运行',
    'runs with older files': '使用旧文件运行',
    'current files': '使用当前文件',
    'not ready': '未就绪',
    ready: '就绪',
  },
  shell: (resource) => comment(`static pods ${components(resource).join(', ')}: the kubelet starts them`),
};
