import type { KnownCause } from '../known-cause.ts';

/**
 * The cluster's DNS forwards queries to itself, because the host's resolv.conf names an address of the host. coredns/coredns#2087
 * and #2795.
 */
export const dnsLoop: KnownCause = {
  id: 'dns-loop',
  of: 'CoreDNS',
  line: /plugin\/loop: (?:Loop \(.{1,100}\) detected|Seen .{1,200} more than twice, loop detected)/,
  words: {
    en: () => ({
      what: 'The DNS of the cluster asks itself: the host names itself as its DNS server',
      todo: [
        'Name a real DNS server in `/etc/resolv.conf` of the host, or in the file that the kubelet gives to pods (`resolvConf`)',
        'Without any DNS server, name the address of the node itself there, never 127.0.0.1: CoreDNS does not start with an empty file',
      ],
    }),
    zh: () => ({
      what: '集群 DNS 在查询自己：主机将自身设为 DNS 服务器',
      todo: [
        '在主机的 `/etc/resolv.conf` 或 kubelet 提供给 Pod 的文件（`resolvConf`）中填写真正的 DNS 服务器',
        '如果没有 DNS 服务器，填写节点自身的地址，不要填 127.0.0.1：文件为空时 CoreDNS 无法启动',
      ],
    }),
  },
  commands: () => ['cat /etc/resolv.conf', 'grep resolvConf /var/lib/kubelet/config.yaml'],
};
