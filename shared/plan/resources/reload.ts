import { layout } from '../../model/layout.ts';
import { commandLine } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/**
 * A containerised process on this host that reloads its configuration on SIGHUP, and writes the active revision to the file
 * `noted`. If that file is missing, the process is not running yet and needs no reload.
 */
export interface ReloadResource {
  readonly kind: 'reload';
  /** The container's name in its pod. */
  readonly container: string;
  /** The path of the file with the active revision. */
  readonly noted: string;
  readonly revision: string;
  readonly timeoutSeconds: number;
}

const ctr = ['ctr', '--address', layout.containerdSocket, '--namespace', 'k8s.io'];

export const reload: ResourceKind<ReloadResource> = {
  subject: ({ container }) => container,
  label: { en: 'reload', zh: '重新加载' },
  action: { en: 'reloads the configuration of running processes', zh: '让运行中的程序重新读取配置' },
  chineseTerms: { containers: '容器', 'not known': '未知', known: '已知', 'an unknown configuration': '未知的配置' },
  shell: ({ container }) => {
    const listContainers = [...ctr, 'containers', 'ls', '--quiet', `labels."io.kubernetes.container.name"==${container}`];
    const sendSighup = [...ctr, 'tasks', 'kill', '--signal', 'SIGHUP'];
    return `for id in $(${commandLine(listContainers)}); do ${commandLine(sendSighup)} "$id" || true; done`;
  },
};
