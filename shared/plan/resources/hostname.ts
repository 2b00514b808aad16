import { quoted } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/** The host's name. */
export interface HostnameResource {
  readonly kind: 'hostname';
  readonly hostname: string;
}

export const hostname: ResourceKind<HostnameResource> = {
  subject: (resource) => resource.hostname,
  label: { en: 'host name', zh: '主机名' },
  action: { en: 'sets the host name', zh: '设置主机名' },
  undoHint: { en: 'Restore the old name with hostnamectl set-hostname.', zh: '用 hostnamectl set-hostname 恢复原主机名。' },
  chineseTerms: { name: '名称' },
  shell: (resource) => `hostnamectl set-hostname ${quoted(resource.hostname)}`,
};
