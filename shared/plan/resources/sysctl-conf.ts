import { disabledLinePrefix } from '../../model/layout.ts';
import { commandLine, quoted } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/** One of the host's sysctl files, if it exists. Lines that set these keys to other values are commented out. */
export interface SysctlConfResource {
  readonly kind: 'sysctl-conf';
  readonly path: string;
  readonly settings: readonly { readonly key: string; readonly value: string }[];
}

/** Keys that the kernel knows under a second name. */
const aliases = new Map([['net.ipv4.ip_forward', 'net.ipv4.conf.all.forwarding']]);

/**
 * A regex for the start of a line that sets a key, valid in JavaScript and `sed -E`. sysctl.conf(5) allows a `-` before the key,
 * and slashes instead of dots.
 */
export function assignmentPattern(key: string): string {
  const names = [key, aliases.get(key) ?? []].flat().map((name) => name.replaceAll('.', '[./]'));
  return String.raw`^\s*-?(${names.join('|')})\s*=\s*`;
}

export const sysctlConf: ResourceKind<SysctlConfResource> = {
  subject: ({ path }) => path,
  label: { en: 'kernel parameters in', zh: '内核参数文件' },
  format: ({ path }) => `no conflicting settings in ${path}`,
  action: { en: 'comments out conflicting kernel settings', zh: '注释掉冲突的内核参数' },
  undoHint: {
    en: `Remove "${disabledLinePrefix}" from the beginning of the commented-out lines.`,
    zh: `删除行首的“${disabledLinePrefix}”。`,
  },
  chineseTerms: { 'conflicting lines': '冲突的行', none: '无' },
  shell: ({ path, settings }) => {
    const edits = settings.flatMap(({ key, value }) => [
      '-e',
      String.raw`\,${assignmentPattern(key)}${value}\s*$,! s,${assignmentPattern(key)},${disabledLinePrefix}&,`,
    ]);
    const file = quoted(path);
    // `put MODE PATH` is the runbook's shell function that writes stdin to a file
    return `[ ! -f ${file} ] || sed -E ${commandLine(edits)} ${file} | put "$(stat -c %a ${file})" ${file}`;
  },
};
