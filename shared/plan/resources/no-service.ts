import { unitPath } from '../../model/layout.ts';
import { quoted } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/** A Barque unit that must not exist: it is stopped and disabled, and its unit file is removed. */
export interface NoServiceResource {
  readonly kind: 'no-service';
  readonly unit: string;
}

export const noService: ResourceKind<NoServiceResource> = {
  subject: ({ unit }) => unit,
  label: { en: 'removal of service', zh: '停用服务' },
  format: ({ unit }) => `service ${unit} stopped and removed`,
  action: { en: 'stops services and removes their units', zh: '停止服务并删除其单元文件' },
  undoHint: {
    en: 'Restore the setting that requires the service, and apply the spec.',
    zh: '在配置中恢复需要该服务的设置并重新应用。',
  },
  isService: true,
  shell: ({ unit }) =>
    `systemctl disable --now ${quoted(unit)} 2>/dev/null || :\nrm -f ${quoted(unitPath(unit))}\nsystemctl daemon-reload`,
};
