import type { KnownCause } from '../known-cause.ts';

/** CoreDNS forwards to the DNS servers of its node, and does not start without any. coredns/coredns#3027. */
export const noNameserver: KnownCause = {
  id: 'no-nameserver',
  of: 'CoreDNS',
  line: /plugin\/forward: no nameservers found/,
  words: {
    en: () => ({
      what: 'CoreDNS does not start: its node names no DNS server',
      todo: [
        'Name one in `/etc/resolv.conf` of the host or, where there is none, the address of the node itself',
        'Then delete the pod of CoreDNS: the new one reads the file again',
      ],
    }),
    zh: () => ({
      what: 'CoreDNS 无法启动：节点未配置 DNS 服务器',
      todo: [
        '在主机的 `/etc/resolv.conf` 中填写 DNS 服务器；如果没有，填写节点自身的地址',
        '然后删除 CoreDNS 的 Pod：新 Pod 会重新读取该文件',
      ],
    }),
  },
  commands: () => ['cat /etc/resolv.conf'],
};
