import { commandLine, quoted } from '../../model/text/shell-quoting.ts';
import { barqueFiles } from '../../model/layout.ts';
import type { ResourceKind } from './resource-kind.ts';

/**
 * The kinds of residual state that are cleaned from a host when it is removed from a cluster. node/helper/clean.sh documents each
 * kind and its arguments.
 */
export type CleanupKind =
  | 'pods'
  | 'mounts'
  | 'tree'
  | 'cards'
  | 'routes'
  | 'rules'
  | 'ipsets'
  | 'tables'
  | 'firewall'
  | 'files'
  | 'settings'
  | 'swap'
  | 'lines';

/** Residual state of a cluster that must be removed from a host. The values of `what` are stored names. */
export interface NoLeftoversResource {
  readonly kind: 'no-leftovers';
  readonly what: CleanupKind;
  /** The arguments, such as the parent directory of mounts or the names of NICs. */
  readonly of: readonly string[];
}

const backupDirectory = `${barqueFiles.state}/before/kept`;

/** The manual commands for the runbook. They omit the node helper's checks for mounts and for third-party changes. */
const manualCommands: Readonly<Record<CleanupKind, (targets: readonly string[]) => string>> = {
  pods: ([socket = '']) => `crictl --runtime-endpoint ${quoted(`unix://${socket}`)} rmp --all --force`,
  mounts: ([parent = '']) =>
    `grep -o ${quoted(` ${parent}/[^ ]*`)} /proc/self/mounts | sort -r | while read -r mounted; do umount "$mounted"; done`,
  tree: ([path = '', ...names]) =>
    names.length === 0
      ? `rm -rf --one-file-system ${quoted(path)}`
      : `(cd ${quoted(path)} && rm -rf --one-file-system -- ${names.join(' ')})`,
  // network interfaces
  cards: (names) => names.map((name) => `ip link delete ${quoted(name)} 2>/dev/null || :`).join('\n'),
  routes: ([subnet = '']) => `ip ${subnet.includes(':') ? '-6' : '-4'} route flush root ${quoted(subnet)}`,
  // iptables rules
  rules: ([prefixes = '']) => `iptables-save | grep -vE ${quoted(prefixes)} | iptables-restore`,
  ipsets: ([pattern = '']) => `ipset list -n | grep -E ${quoted(pattern)} | xargs -r -n 1 ipset destroy`,
  // tables of nftables
  tables: ([pattern = '']) => `nft list tables | cut -d ' ' -f 2- | grep -E ${quoted(pattern)} | xargs -r -L 1 nft delete table`,
  firewall: ([script = '']) => `: >${quoted(script.replace(/[^/]*$/, 'rules'))}\nsh ${quoted(script)}`,
  // restores the original files
  files: () => `cp -a ${quoted(`${backupDirectory}/.`)} /`,
  // reloads the host's sysctls
  settings: () => 'sysctl --system',
  swap: ([prefix = '', disabled = '', added = '']) =>
    `sed -i ${quoted(`s/^${prefix}//; s/${disabled}//; /${added}/d`)} /etc/fstab\nsystemctl daemon-reload\nswapon -a`,
  // uncomments the lines that Barque disabled with `marker`
  lines: ([marker = '', ...files]) =>
    files.map((file) => `[ ! -f ${quoted(file)} ] || sed -i ${commandLine([`s/^${marker}//`, file])}`).join('\n'),
};

export const noLeftovers: ResourceKind<NoLeftoversResource> = {
  subject: ({ what, of: targets }) => [what, ...targets].join(' ').slice(0, 100),
  label: { en: 'removal of', zh: '清除' },
  format: ({ what, of: targets }) => `no leftovers of ${[what, ...targets].join(' ')}`,
  action: {
    en: 'removes the leftovers of a cluster, and restores the original files and settings',
    zh: '清除集群留下的内容，并恢复原有的文件与设置',
  },
  chineseTerms: { left: '残留', nothing: '无' },
  shell: ({ what, of: targets }) => manualCommands[what](targets),
};
