import type { LocalizedText } from '../../model/language.ts';

/** The assumptions that an import makes where the imported list of nodes gives no role, name or IP family. */
export const assumptions = {
  'role-from-name': { en: 'role inferred from the host name', zh: '角色根据主机名推断' },
  worker: { en: 'no role in the list: assumed to be a worker', zh: '清单中未写角色：按 worker 处理' },
  'control-node': {
    en: 'listed as a “control node” separately from the masters, and assumed to be a master; remove this host if it only runs the installer',
    zh: '与 master 并列的“控制节点”：按 master 处理；如果它是部署机，请删除',
  },
  name: { en: 'no name in the list: Barque generated one', zh: '清单中未写名称：由 Barque 命名' },
  numbered: { en: 'one name for several addresses: Barque numbered the nodes', zh: '多个地址共用一个名称：由 Barque 编号' },
  renamed: { en: 'name changed to lower case, and “_” to “-”', zh: '名称已改为小写，“_”已改为“-”' },
  'ipv6-unused': {
    en: 'the list does not turn on dual stack, and the IPv6 addresses are only used with it',
    zh: '清单未启用双栈：IPv6 地址仅在启用双栈后使用',
  },
} as const satisfies Record<string, LocalizedText>;
export type Assumption = keyof typeof assumptions;

/** An assumption, and the names of the nodes that it is about. */
export interface Assumed {
  readonly why: Assumption;
  readonly nodes: readonly string[];
}
