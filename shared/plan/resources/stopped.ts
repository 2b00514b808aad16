import { commandLine } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/** A systemd unit that is stopped. It stays enabled, so it starts at the next boot. */
export interface StoppedResource {
  readonly kind: 'stopped';
  readonly unit: string;
}

export const stopped: ResourceKind<StoppedResource> = {
  subject: ({ unit }) => unit,
  label: { en: 'stop of', zh: '停止' },
  action: { en: 'stops services', zh: '停止服务' },
  undoHint: { en: 'Start the services again with systemctl start.', zh: '用 systemctl start 重新启动服务。' },
  isService: true,
  shell: ({ unit }) => commandLine(['systemctl', 'stop', unit]),
};
