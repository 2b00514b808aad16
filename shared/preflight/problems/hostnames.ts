import { kind, list } from '../../problems/define.ts';

/** Invalid or duplicate host names. */
export const hostnames = {
  'check.hostname-duplicate': kind<{ hostname: string; nodes: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Two hosts have the same host name',
      found: `${list(p.nodes)} are all called ${p.hostname}`,
      expected: 'a different host name for every node, because Kubernetes identifies nodes by it',
      remedies: [
        'Set another host name for the node (`hostname`); Barque will change it on the host',
        'Or change it on the host: hostnamectl set-hostname NAME',
      ],
    }),
    zh: (p) => ({
      what: '两台主机的主机名相同',
      found: `${list(p.nodes, '、')} 的主机名都是 ${p.hostname}`,
      expected: '每个节点的主机名唯一，Kubernetes 以主机名区分节点',
      remedies: ['为该节点另设主机名（`hostname`），由 Barque 修改', '或在主机上修改：hostnamectl set-hostname 名称'],
    }),
  }),
  'check.hostname-invalid': kind<{ hostname: string }>({
    retry: false,
    en: (p) => ({
      what: 'The host name cannot be a Kubernetes node name',
      found: p.hostname === '' ? 'no host name' : p.hostname,
      expected: 'lower-case letters, digits, `-` and `.`, at most 63 characters, not localhost',
      remedies: ['Set another host name for the node (`hostname`); Barque will change it on the host'],
    }),
    zh: (p) => ({
      what: '主机名不能用作 Kubernetes 节点名',
      found: p.hostname === '' ? '没有主机名' : p.hostname,
      expected: '小写字母、数字、`-` 和 `.`，最多 63 个字符，且不是 localhost',
      remedies: ['为该节点另设主机名（`hostname`），由 Barque 修改'],
    }),
  }),
  'check.hostname-taken': kind<{ hostname: string; by: string }>({
    retry: false,
    en: (p) => ({
      what: 'The host name is already used for something else',
      found: `${p.hostname} is taken by: ${p.by}`,
      expected: 'an unused name; otherwise all nodes would connect to this host when they mean the other',
      remedies: [
        'Set another host name for the node (`hostname`); Barque will change it on the host',
        'If you did not give the host this name, find out who did before you continue',
      ],
    }),
    zh: (p) => ({
      what: '主机名已属于其他对象',
      found: `${p.hostname} 已被占用：${p.by}`,
      expected: '未被占用的名称，否则所有节点会把发往该对象的流量发到本主机',
      remedies: ['为该节点另设主机名（`hostname`），由 Barque 修改', '如果不是您设置的主机名，请先查明是谁设置的'],
    }),
  }),
};
