import { kind } from '../../problems/define.ts';

/** What the kubelet or a program beside it would stumble over on a host. */
export const kubelet = {
  'check.kubelet-arguments': kind<{ found: string }>({
    retry: false,
    en: (p) => ({
      what: 'The kubelet gets arguments that an earlier cluster may have left',
      found: `KUBELET_EXTRA_ARGS=${p.found}`,
      expected: 'only arguments that this version of the kubelet knows: it does not start with any other',
      remedies: [
        'Delete the file if nobody needs it any more: /etc/sysconfig/kubelet, or /etc/default/kubelet on Debian and Ubuntu',
      ],
    }),
    zh: (p) => ({
      what: 'kubelet 会使用之前的集群可能遗留的参数',
      found: `KUBELET_EXTRA_ARGS=${p.found}`,
      expected: '只有当前版本 kubelet 支持的参数：出现未知参数时 kubelet 无法启动',
      remedies: ['如已不需要，请删除该文件：/etc/sysconfig/kubelet（Debian 和 Ubuntu 为 /etc/default/kubelet）'],
    }),
  }),
  'check.service-route': kind<{ network: string }>({
    retry: false,
    en: (p) => ({
      what: 'Programs on this host will not reach the services of the cluster',
      found: `no route to ${p.network}, and no default route`,
      expected:
        'any route: the rules of kube-proxy only apply to what the kernel would send. Pods with their own network are not affected',
      remedies: [
        'Add a default route, to any address in the network of the host: nothing has to answer there',
        `Or a route to the service network alone: \`ip route add ${p.network} dev CARD\`, and the same in the network settings of the host`,
      ],
    }),
    zh: (p) => ({
      what: '此主机上的程序将无法访问集群中的 Service',
      found: `没有到 ${p.network} 的路由，也没有默认路由`,
      expected: '存在任意一条路由：kube-proxy 的规则只对内核准备发送的流量生效。使用独立网络的 Pod 不受影响',
      remedies: [
        '添加默认路由，指向主机所在网段的任一地址即可，该地址无需应答',
        `或只为 Service 网络添加路由：\`ip route add ${p.network} dev 网卡\`，并写入主机的网络配置`,
      ],
    }),
  }),
};
