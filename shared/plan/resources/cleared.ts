import { commandLine, quoted } from '../../model/text/shell-words.ts';
import { barqueFiles } from '../../model/layout.ts';
import type { ResourceKind } from './resource-kind.ts';

/** What a host gets rid of when it leaves a cluster. What each takes and does, node/helper/clean.sh says. */
export type Leftovers =
  'pods' | 'mounts' | 'tree' | 'cards' | 'routes' | 'rules' | 'firewall' | 'files' | 'settings' | 'swap' | 'lines';

/** Something that a cluster has left on a host, and that must be removed. */
export interface ClearedResource {
  readonly kind: 'cleared';
  readonly what: Leftovers;
  /** Which ones: the directory of mounts, or the names of NICs. */
  readonly of: readonly string[];
}

const kept = `${barqueFiles.state}/before/kept`;

/** The commands for a person. They lack the checks of the node helper, which looks for mounts and for changes by others. */
const byHand: Readonly<Record<Leftovers, (of: readonly string[]) => string>> = {
  pods: ([socket = '']) => `crictl --runtime-endpoint ${quoted(`unix://${socket}`)} rmp --all --force`,
  mounts: ([below = '']) =>
    `grep -o ${quoted(` ${below}/[^ ]*`)} /proc/self/mounts | sort -r | while read -r mounted; do umount "$mounted"; done`,
  tree: ([path = '', ...names]) =>
    names.length === 0
      ? `rm -rf --one-file-system ${quoted(path)}`
      : `(cd ${quoted(path)} && rm -rf --one-file-system -- ${names.join(' ')})`,
  cards: (names) => names.map((name) => `ip link delete ${quoted(name)} 2>/dev/null || :`).join('\n'),
  routes: ([subnet = '']) => `ip -4 route flush root ${quoted(subnet)}`,
  rules: ([prefixes = '']) => `iptables-save | grep -vE ${quoted(prefixes)} | iptables-restore`,
  firewall: ([script = '']) => `: >${quoted(script.replace(/[^/]*$/, 'rules'))}\nsh ${quoted(script)}`,
  files: () => `cp -a ${quoted(`${kept}/.`)} /`,
  settings: () => 'sysctl --system',
  swap: ([mark = '']) => `sed -i ${commandLine([`s/^${mark}//`])} /etc/fstab\nswapon -a`,
  lines: ([mark = '', ...files]) =>
    files.map((file) => `[ ! -f ${quoted(file)} ] || sed -i ${commandLine([`s/^${mark}//`, file])}`).join('\n'),
};

export const cleared: ResourceKind<ClearedResource> = {
  about: ({ what, of }) => [what, ...of].join(' ').slice(0, 100),
  words: { en: 'removal of', zh: '清除' },
  line: ({ what, of }) => `nothing left of ${[what, ...of].join(' ')}`,
  does: {
    en: 'ends what a cluster has left, and puts back what was there before',
    zh: '清除集群留下的内容，并恢复原有的文件与设置',
  },
  chinese: { left: '残留', nothing: '无' },
  shell: ({ what, of }) => byHand[what](of),
};
