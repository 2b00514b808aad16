import { commandLine, quoted } from '../../model/text/shell-quoting.ts';
import { barqueFiles } from '../../model/layout.ts';
import type { ResourceKind } from './resource-kind.ts';

/**
 * The original values of sysctls, saved on the host before Barque first changes them, so that they can be restored.
 */
export interface SavedSysctlsResource {
  readonly kind: 'saved-sysctls';
  /** The names, as in sysctl(8). */
  readonly settings: readonly string[];
}

/** The file with the saved sysctls, one per line: `net/ipv4/ip_forward 0`. */
export const savedSysctlsPath = `${barqueFiles.state}/before/settings`;

export const savedSysctls: ResourceKind<SavedSysctlsResource> = {
  label: { en: 'saved kernel settings', zh: '内核参数备注' },
  format: ({ settings }) => `saved values of ${settings.length} kernel settings`,
  action: { en: 'saves the current kernel settings', zh: '记录内核参数的现值' },
  chineseTerms: { noted: '已记录' },
  shell: ({ settings }) =>
    `mkdir -p ${quoted(savedSysctlsPath.replace(/\/[^/]*$/, ''))}\nsysctl --ignore ${commandLine(settings)} >${quoted(savedSysctlsPath)}`,
};
