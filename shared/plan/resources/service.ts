import { quoted } from '../../model/text/shell-words.ts';
import type { ResourceKind } from './resource-kind.ts';

/**
 * A systemd unit, enabled and (with `started`) running since the last change of the files in `watch`. With `serves` it is not enough that
 * it runs: it must also do its work.
 */
export interface ServiceResource {
  readonly kind: 'service';
  readonly unit: string;
  readonly started: boolean;
  readonly watch: readonly string[];
  readonly serves?: ReadinessProbe;
}

/** How a unit that runs shows that it does its work. `active` says only that its process is there. */
export interface ReadinessProbe {
  /** A read-only command: the unit serves where it exits 0 and, with `prints`, prints a line that has these words in this order. */
  readonly argv: readonly string[];
  readonly prints?: readonly string[];
  /** Whether a unit that runs and does not serve is started again: not where it may just be waiting for others. */
  readonly restart: boolean;
  /** Those without whom it may not be able to serve; each with a read-only command that exits 0 where that one is there. */
  readonly others?: readonly { readonly name: string; readonly argv: readonly string[] }[];
  /** How long it may take from its start until it serves. */
  readonly timeoutSeconds: number;
}

export const service: ResourceKind<ServiceResource> = {
  about: ({ unit }) => unit,
  words: { en: 'service', zh: '服务' },
  line: ({ unit, started }) => `service ${unit} ${started ? 'enabled and running' : 'enabled'}`,
  does: { en: 'enables and starts services', zh: '启用并启动服务' },
  undone: { en: 'systemctl disable --now, then remove the unit.', zh: '执行 systemctl disable --now，然后删除单元文件。' },
  isService: true,
  chinese: { serves: '提供服务', enabled: '开机启动', disabled: '不开机启动' },
  shell: ({ unit, started }) =>
    `systemctl daemon-reload\nsystemctl enable ${quoted(unit)}${started ? `\nsystemctl restart ${quoted(unit)}` : ''}`,
};
