import { quoted } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/**
 * A systemd unit that is enabled and, with `started`, has been started since the files in `watch` last changed. It must also pass
 * its `readinessProbe`, if it has one.
 */
export interface ServiceResource {
  readonly kind: 'service';
  readonly unit: string;
  readonly started: boolean;
  readonly watch: readonly string[];
  readonly readinessProbe?: ReadinessProbe;
}

/** Checks that a running unit is ready. systemd's `active` only means that the process exists. */
export interface ReadinessProbe {
  /** A read-only command. The unit is ready if it exits 0 and, with `prints`, prints a line with these words in this order. */
  readonly argv: readonly string[];
  readonly prints?: readonly string[];
  /** Whether to restart a running unit that is not ready. False if it may only be waiting for its peers. */
  readonly restart: boolean;
  /** The peers that the unit may need to become ready, each with a read-only command that exits 0 if the peer is up. */
  readonly others?: readonly { readonly name: string; readonly argv: readonly string[] }[];
  /** How long the unit may take from start to readiness. */
  readonly timeoutSeconds: number;
}

export const service: ResourceKind<ServiceResource> = {
  subject: ({ unit }) => unit,
  label: { en: 'service', zh: '服务' },
  format: ({ unit, started }) => `service ${unit} ${started ? 'enabled and running' : 'enabled'}`,
  action: { en: 'enables and starts services', zh: '启用并启动服务' },
  undoHint: { en: 'Run systemctl disable --now, then remove the unit.', zh: '执行 systemctl disable --now，然后删除单元文件。' },
  isService: true,
  chineseTerms: { serves: '提供服务', enabled: '开机启动', disabled: '不开机启动' },
  shell: ({ unit, started }) =>
    `systemctl daemon-reload\nsystemctl enable ${quoted(unit)}${started ? `\nsystemctl restart ${quoted(unit)}` : ''}`,
};
