import { layout } from '../../model/layout.ts';
import { commandLine } from '../../model/text/shell-words.ts';
import type { ResourceKind } from './resource-kind.ts';

/**
 * A program in a container of this host that reads its configuration again at SIGHUP, and notes in the file `noted` the revision of the one
 * that it runs with. Where nothing is noted, nothing runs yet that would have to read it again.
 */
export interface ReloadResource {
  readonly kind: 'reload';
  /** The container's name in its pod. */
  readonly container: string;
  readonly noted: string;
  readonly revision: string;
  readonly timeoutSeconds: number;
}

const ctr = ['ctr', '--address', layout.containerdSocket, '--namespace', 'k8s.io'];

export const reload: ResourceKind<ReloadResource> = {
  about: ({ container }) => container,
  words: { en: 'reload of', zh: '重新加载' },
  does: { en: 'has what runs read its configuration again', zh: '让运行中的程序重新读取配置' },
  chinese: { containers: '容器', 'not known': '未知', known: '已知', 'an unknown configuration': '未知的配置' },
  shell: ({ container }) => {
    const running = [...ctr, 'containers', 'ls', '--quiet', `labels."io.kubernetes.container.name"==${container}`];
    const end = [...ctr, 'tasks', 'kill', '--signal', 'SIGHUP'];
    return `for id in $(${commandLine(running)}); do ${commandLine(end)} "$id" || true; done`;
  },
};
