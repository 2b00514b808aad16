import { commandLine } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/** A background command that Barque started (`barque-UNIT.service`) and that must be stopped, with all its child processes. */
export interface NoCommandResource {
  readonly kind: 'no-command';
  readonly unit: string;
}

export const noCommand: ResourceKind<NoCommandResource> = {
  subject: ({ unit }) => unit,
  label: { en: 'stop command', zh: '终止命令' },
  action: { en: 'stops commands that Barque started', zh: '终止 Barque 启动的命令' },
  shell: ({ unit }) => `${commandLine(['systemctl', 'stop', `barque-${unit}.service`])} 2>/dev/null || true`,
};
