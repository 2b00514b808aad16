import { layout, unitPath } from '../../model/layout.ts';
import { kind, list } from '../../problems/define.ts';

const dropIn = `${unitPath(layout.containerdUnit)}.d/proxy.conf`;

/** Proxy variables on a host. */
export const proxy = {
  'check.proxy': kind<{ systemd: readonly string[]; login: readonly string[]; noProxy: string }>({
    retry: false,
    en: (p) => ({
      what: 'The host has a proxy, which the cluster will not use',
      found: [
        ...(p.systemd.length > 0 ? [`in systemd's environment: ${list(p.systemd)}`] : []),
        ...(p.login.length > 0 ? [`in the login's environment: ${list(p.login)}`] : []),
      ].join('; '),
      expected:
        'direct connections between the nodes: the kubelet, containerd, etcd and the commands of Barque run without these variables',
      remedies: [
        'Go on: the deployment needs no proxy',
        ...(p.login.length > 0 ? [`To use kubectl in a shell on this host, set no_proxy=${p.noProxy}`] : []),
        `If containerd must pull images through the proxy, set HTTPS_PROXY and NO_PROXY=${p.noProxy} in ${dropIn}`,
      ],
    }),
    zh: (p) => ({
      what: '主机配置了代理，集群不会使用它',
      found: [
        ...(p.systemd.length > 0 ? [`systemd 环境：${list(p.systemd, '、')}`] : []),
        ...(p.login.length > 0 ? [`登录环境：${list(p.login, '、')}`] : []),
      ].join('；'),
      expected: '节点之间直接连接：kubelet、containerd、etcd 和 Barque 执行的命令都不使用这些变量',
      remedies: [
        '继续部署：部署不需要代理',
        ...(p.login.length > 0 ? [`如需在此主机的 shell 中使用 kubectl，请设置 no_proxy=${p.noProxy}`] : []),
        `如果 containerd 必须通过代理拉取镜像，请在 ${dropIn} 中设置 HTTPS_PROXY 和 NO_PROXY=${p.noProxy}`,
      ],
    }),
  }),
  'check.proxy-inherited': kind<{ systemd: readonly string[]; noProxy: string }>({
    retry: true,
    en: (p) => ({
      what: "The services of this node inherit systemd's proxy",
      found: list(p.systemd),
      expected: 'the kubelet, containerd and etcd reach the cluster directly',
      remedies: [
        'Remove the proxy from DefaultEnvironment= in /etc/systemd/system.conf and system.conf.d, and with `systemctl unset-environment`',
        `Or make sure that NO_PROXY there covers all nodes and ${p.noProxy}`,
      ],
    }),
    zh: (p) => ({
      what: '此节点的服务会继承 systemd 的代理',
      found: list(p.systemd, '、'),
      expected: 'kubelet、containerd 和 etcd 直接访问集群',
      remedies: [
        '从 /etc/systemd/system.conf 和 system.conf.d 的 DefaultEnvironment= 中删除代理，并执行 `systemctl unset-environment`',
        `或确保其中的 NO_PROXY 包含所有节点和 ${p.noProxy}`,
      ],
    }),
  }),
};
