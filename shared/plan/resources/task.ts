import { comment } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/** Work with the host's own commands, which the operation's preparer supplies. It may be repeated, and so runs in every run. */
export interface TaskResource {
  readonly kind: 'task';
  readonly name: string;
  /** The files or components that it changes. */
  readonly details: readonly string[];
}

export const task: ResourceKind<TaskResource> = {
  subject: ({ name }) => name,
  label: { en: 'task', zh: '任务' },
  action: { en: 'runs tasks', zh: '执行任务' },
  chineseTerms: { task: '任务', 'not run in this run': '本次运行尚未执行', 'run now': '现在执行' },
  shell: ({ name, details }) => comment([name, ...details].join(' ')),
};
