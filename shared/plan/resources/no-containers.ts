import { comment } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';
import type { ContainerSelector } from './restarted.ts';

/**
 * No Kubernetes container runs on this host. Each is stopped with its own stop signal and grace period. The kubelet must be
 * stopped first, because it restarts them whenever it runs.
 */
export interface NoContainersResource {
  readonly kind: 'no-containers';
  /** Containers that may keep running. */
  readonly but: readonly ContainerSelector[];
}

const exceptions = ({ but: exempt }: NoContainersResource): string =>
  exempt.length === 0 ? '' : ` except those of ${exempt.map(({ namespace, container }) => container ?? namespace).join(', ')}`;

export const noContainers: ResourceKind<NoContainersResource> = {
  label: { en: 'stop containers', zh: '停止容器' },
  format: (resource) => `no running containers${exceptions(resource)}`,
  action: { en: 'stops containers', zh: '停止容器' },
  undoHint: {
    en: 'Run systemctl start kubelet to start the containers again.',
    zh: '执行 systemctl start kubelet 会重新启动它们。',
  },
  chineseTerms: { containers: '容器', 'not known': '未知', none: '无' },
  shell: (resource) => comment(`stop all containers${exceptions(resource)}`),
};
