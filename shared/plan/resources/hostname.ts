import { quoted } from '../../model/text/shell-words.ts';
import type { ResourceKind } from './resource-kind.ts';

/** The host's name. */
export interface HostnameResource {
  readonly kind: 'hostname';
  readonly hostname: string;
}

export const hostname: ResourceKind<HostnameResource> = {
  about: (resource) => resource.hostname,
  words: { en: 'host name', zh: '主机名' },
  does: { en: 'sets the host name', zh: '设置主机名' },
  undone: { en: 'Set the former name with hostnamectl set-hostname.', zh: '用 hostnamectl set-hostname 恢复原主机名。' },
  chinese: { name: '名称' },
  shell: (resource) => `hostnamectl set-hostname ${quoted(resource.hostname)}`,
};
