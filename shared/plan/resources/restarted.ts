import { comment } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/** Selects the containers of a Kubernetes namespace, optionally by their pod's name and their own. */
export interface ContainerSelector {
  readonly namespace: string;
  readonly pod?: string;
  readonly container?: string;
}

/** Stops the containers on this host that started before the file `watch` last changed. The kubelet then restarts them. */
export interface RestartedResource {
  readonly kind: 'restarted';
  readonly containers: readonly ContainerSelector[];
  readonly watch: string;
  /** How long they may take to exit; 20 by default. */
  readonly graceSeconds?: number;
}

const names = ({ containers }: RestartedResource): string =>
  containers.map(({ namespace, container }) => container ?? namespace).join(', ');

export const restarted: ResourceKind<RestartedResource> = {
  subject: names,
  label: { en: 'restart of', zh: '重启' },
  action: { en: 'restarts containers', zh: '重启容器' },
  chineseTerms: { older: '更早启动', newer: '更晚启动' },
  shell: (resource) => comment(`${names(resource)}: stop these containers; the kubelet restarts them`),
};
