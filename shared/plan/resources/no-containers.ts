import { comment } from '../../model/text/shell-words.ts';
import type { ResourceKind } from './resource-kind.ts';
import type { ContainersOf } from './restarted.ts';

/**
 * No container of Kubernetes runs on this host. Each is ended as its pod wants it, by its signal and in its time. The kubelet must have
 * stopped before: it would start them again, as it does once it is started.
 */
export interface NoContainersResource {
  readonly kind: 'no-containers';
  /** These may go on. */
  readonly but: readonly ContainersOf[];
}

const exceptions = ({ but }: NoContainersResource): string =>
  but.length === 0 ? '' : ` but those of ${but.map(({ namespace, container }) => container ?? namespace).join(', ')}`;

export const noContainers: ResourceKind<NoContainersResource> = {
  words: { en: 'end of containers', zh: '停止容器' },
  line: (resource) => `no containers run${exceptions(resource)}`,
  does: { en: 'ends containers', zh: '停止容器' },
  undone: { en: 'systemctl start kubelet starts them again.', zh: '执行 systemctl start kubelet 会重新启动它们。' },
  chinese: { containers: '容器', 'not known': '未知', none: '无' },
  shell: (resource) => comment(`end all containers${exceptions(resource)}`),
};
