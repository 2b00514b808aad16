import { kind } from '../../problems/define.ts';

/** A host is not the machine that was recorded. */
export const identity = {
  'cluster.host-renamed': kind<{ found: string; expected: string }>({
    retry: false,
    en: (p) => ({
      what: 'The host name has changed since the host joined the cluster',
      found: p.found,
      expected: `${p.expected}, its Kubernetes node name`,
      remedies: [
        `Restore it: hostnamectl set-hostname ${p.expected}`,
        'To Kubernetes, a node with another name is another node: it would have to be removed and join again',
      ],
    }),
    zh: (p) => ({
      what: '主机名与它对应的节点名不一致',
      found: p.found,
      expected: `${p.expected}（它的 Kubernetes 节点名）`,
      remedies: [`改回原来的主机名：hostnamectl set-hostname ${p.expected}`, '改名后的节点等于另一个节点，需要先移除再加入'],
    }),
  }),
  'cluster.host-replaced': kind<{ found: string; expected: string }>({
    retry: false,
    en: (p) => ({
      what: 'The machine-id has changed since the host joined the cluster',
      found: p.found,
      expected: p.expected,
      remedies: [
        'If another machine has this address now, correct the address',
        'If only the machine-id was made anew, accept the finding',
      ],
    }),
    zh: (p) => ({
      what: '主机的 machine-id 与加入集群时不同',
      found: p.found,
      expected: p.expected,
      remedies: ['如果是另一台机器占用了该地址，请更正地址', '如果只是重新生成了 machine-id，可以接受此项'],
    }),
  }),
};
