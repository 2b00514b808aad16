import { z } from 'zod';
import { networkSchema } from '../../components/chosen.ts';
import { withFormat } from '../../model/format.ts';
import { cidr, cidrV6, dnsName } from '../../model/scalars.ts';
import { setting } from '../../model/setting.ts';

const nodePorts = z
  .string(withFormat('portRange'))
  .regex(/^\d{1,5}-\d{1,5}$/, { ...withFormat('portRange'), abort: true })
  .refine((s) => {
    const [from = 0, to = 0] = s.split('-').map(Number);
    return from >= 1 && from < to && to <= 65535;
  }, withFormat('portRange'));

/** The default pod and service CIDRs, which are those of Flannel and kubeadm. */
export const defaultNetworks = { podSubnet: '10.244.0.0/16', serviceSubnet: '10.96.0.0/12' } as const;

const networkHint = { en: 'An IPv4 CIDR that is not in use at your site', zh: '现场未占用的 IPv4 网段' };
const networkV6Hint = {
  en: 'Leave empty for a generated unique local (ULA) CIDR',
  zh: '留空则自动生成唯一本地地址（ULA）网段',
};

export const network = z.strictObject({
  podSubnet: setting(cidr.default(defaultNetworks.podSubnet), {
    about: { en: 'the pod CIDR; it must not overlap any network at the site', zh: 'Pod 网段，不能与现场已有的网段重复' },
    mutability: 'never',
    form: { label: { en: 'Pod CIDR', zh: 'Pod 网段' }, hint: networkHint, panel: 'networks', draftField: 'network.podSubnet' },
  }),
  serviceSubnet: setting(cidr.default(defaultNetworks.serviceSubnet), {
    about: { en: 'the Service CIDR; it must not overlap any network at the site', zh: 'Service 网段，不能与现场已有的网段重复' },
    mutability: 'never',
    form: {
      label: { en: 'Service CIDR', zh: 'Service 网段' },
      hint: networkHint,
      panel: 'networks',
      draftField: 'network.serviceSubnet',
    },
  }),
  dualStack: setting(z.boolean().optional(), {
    about: {
      en: 'whether pods and Services also get IPv6 addresses: [Dual stack](reference/networking.md#dual-stack)',
      zh: 'Pod 和 Service 是否同时获得 IPv6 地址，见 [双栈](reference/networking.zh-CN.md#双栈)',
    },
    mutability: 'never',
    form: {
      label: { en: 'IPv4/IPv6 dual stack', zh: 'IPv4/IPv6 双栈' },
      hint: {
        en: 'Pods and Services also get IPv6 addresses. Every node needs one too. The API, etcd and SSH stay on IPv4',
        zh: 'Pod 和 Service 同时获得 IPv6 地址，每个节点也须有 IPv6 地址。API、etcd 和 SSH 仍使用 IPv4',
      },
      panel: 'networks',
    },
  }),
  podSubnetV6: setting(cidrV6.optional(), {
    about: {
      en: 'with dual stack, the IPv6 pod CIDR, from /48 to /64; by default a generated unique local (ULA) one',
      zh: '双栈集群的 IPv6 Pod 网段，/48 到 /64；默认自动生成唯一本地地址（ULA）网段',
    },
    mutability: 'never',
    form: { label: { en: 'IPv6 pod CIDR', zh: 'IPv6 Pod 网段' }, hint: networkV6Hint, panel: 'networks' },
  }),
  serviceSubnetV6: setting(cidrV6.optional(), {
    about: {
      en: 'with dual stack, the IPv6 Service CIDR, from /108 to /124; by default a generated unique local (ULA) one',
      zh: '双栈集群的 IPv6 Service 网段，/108 到 /124；默认自动生成唯一本地地址（ULA）网段',
    },
    mutability: 'never',
    form: { label: { en: 'IPv6 Service CIDR', zh: 'IPv6 Service 网段' }, hint: networkV6Hint, panel: 'networks' },
  }),
  nodePorts: setting(nodePorts.default('30000-32767'), {
    about: { en: 'the port range for NodePort Services', zh: 'NodePort 类型的 Service 使用的端口' },
    mutability: 'reconfigure',
    form: { label: { en: 'NodePort range', zh: 'NodePort 范围' }, draftField: 'network.nodePorts' },
  }),
  dnsDomain: setting(dnsName.default('cluster.local'), {
    about: { en: 'the cluster’s DNS domain', zh: 'Service 的 DNS 域名' },
    mutability: 'never',
    form: { label: { en: 'DNS domain', zh: 'DNS 域' }, draftField: 'network.dnsDomain' },
  }),
  plugin: setting(networkSchema, {
    about: { en: 'the CNI; `manifest` uses your own manifest', zh: 'Pod 网络；`manifest` 为使用自己的清单' },
  }),
});
