import type { KnownCause } from '../known-cause.ts';

/** A proxy's variables have reached a program. Go reports a refused CONNECT by the status text alone. kubernetes/kubeadm#2370. */
export const proxyInTheWay: KnownCause = {
  id: 'proxy-in-the-way',
  of: 'TCP',
  line: /(?:proxyconnect tcp: dial tcp|socks connect tcp) ([\w.-]{1,200}:\d{1,5})|proxyconnect tcp: |(?:Get|Head|Post|Put|Patch|Delete) \\{0,3}"?https:\/\/\S{1,600}: (?:Forbidden|Proxy Authentication Required|Bad Gateway|Service Unavailable|Gateway Time-?out)(?:\\{0,3}"|$)/,
  words: {
    en: (proxy = '') => ({
      what: proxy
        ? `Requests go through a proxy (${proxy}), and do not arrive`
        : 'Requests probably go through a proxy that does not pass them on',
      todo: [
        'Find where the proxy is set on the host: in the environment of systemd, in a drop-in of the unit, or in /etc/environment',
        'Remove it, or add the nodes, the endpoint, the registry and the pod and service networks to `NO_PROXY`; then restart the service',
      ],
    }),
    zh: (proxy = '') => ({
      what: proxy ? `请求经过代理（${proxy}），未能到达` : '请求很可能经过了代理，且未被转发',
      todo: [
        '查找主机上设置代理的位置：systemd 的环境变量、服务的 drop-in 文件或 /etc/environment',
        '将其删除，或把各节点、访问地址、镜像仓库以及 Pod 和 Service 网段加入 `NO_PROXY`，然后重启该服务',
      ],
    }),
  },
  commands: () => ['systemctl show-environment | grep -i proxy', 'grep -rli _proxy /etc/systemd /etc/environment /etc/profile.d'],
};
