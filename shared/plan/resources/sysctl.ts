import { commandLine, quoted } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/**
 * The runtime value of a sysctl; the file that persists it is a separate resource. With `atLeast`, a higher value is left
 * unchanged.
 */
export interface SysctlResource {
  readonly kind: 'sysctl';
  readonly key: string;
  readonly value: string;
  readonly atLeast?: boolean;
}

export const sysctl: ResourceKind<SysctlResource> = {
  subject: ({ key }) => key,
  label: { en: 'kernel parameter', zh: '内核参数' },
  format: ({ key, value, atLeast }) => `sysctl ${key} ${atLeast === true ? '>=' : '='} ${value}`,
  action: { en: 'sets kernel settings', zh: '设置内核参数' },
  undoHint: {
    en: 'Remove the sysctl.d file and reboot the host.',
    zh: '删除保存参数的文件并重启主机。',
  },
  chineseTerms: { value: '值', 'no such setting': '无此参数' },
  shell: ({ key, value, atLeast }) =>
    atLeast === true ? `sysctl_at_least ${commandLine([key, value])}` : `sysctl -w ${quoted(`${key}=${value}`)}`,
};
