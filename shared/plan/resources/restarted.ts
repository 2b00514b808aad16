import { comment } from '../../model/text/shell-words.ts';
import type { ResourceKind } from './resource-kind.ts';

/** The containers of a Kubernetes namespace, all or those with a name. */
export interface ContainersOf {
  readonly namespace: string;
  readonly container?: string;
}

/**
 * The containers on this host that were started before the last change of the file `watch` are ended. The kubelet starts new
 * ones.
 */
export interface RestartedResource {
  readonly kind: 'restarted';
  readonly containers: readonly ContainersOf[];
  readonly watch: string;
}

const names = ({ containers }: RestartedResource): string =>
  containers.map(({ namespace, container }) => container ?? namespace).join(', ');

export const restarted: ResourceKind<RestartedResource> = {
  about: names,
  words: { en: 'restart of', zh: '重启' },
  does: { en: 'restarts containers', zh: '重启容器' },
  chinese: { older: '更早启动', newer: '更晚启动' },
  shell: (resource) => comment(`${names(resource)}: end these containers, the kubelet starts them again`),
};
