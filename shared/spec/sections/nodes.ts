import { z } from 'zod';
import { withFormat } from '../../model/format.ts';
import { address, addressV6, hostname, interfaceName, port } from '../../model/scalars.ts';
import { setting } from '../../model/setting.ts';
import { access } from './access.ts';
import { storage } from './storage.ts';

const labelName = '[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?';
/** The syntax of label and taint keys in Kubernetes: a name of up to 63 characters, optionally after a domain and `/`. */
const labelKey = z
  .string(withFormat('labelKey'))
  .regex(new RegExp(`^([a-z0-9][a-z0-9.-]{0,252}/)?${labelName}$`), withFormat('labelKey'));
const labelValue = z.string(withFormat('labelValue')).regex(new RegExp(`^(${labelName})?$`), withFormat('labelValue'));

export const taint = z.strictObject({
  key: setting(labelKey, { about: { en: 'the key of the taint', zh: '污点的键' } }),
  value: setting(labelValue.default(''), { about: { en: 'the value of the taint', zh: '污点的值' } }),
  effect: setting(z.enum(['NoSchedule', 'PreferNoSchedule', 'NoExecute']), {
    about: { en: 'the taint’s effect on pods that do not tolerate it', zh: '对没有相应容忍度的 Pod 的作用' },
  }),
});

export const role = z.enum(['master', 'worker', 'etcd']);
export type Role = z.infer<typeof role>;

export const nodeSpec = z.strictObject({
  name: setting(hostname, { about: { en: 'the node’s name in Barque', zh: '节点在 Barque 中的名称' } }),
  address: setting(address, { about: { en: 'the node’s SSH address', zh: 'SSH 连接的地址' }, mutability: 'operators-own' }),
  port: setting(port.default(22), { about: { en: 'the node’s SSH port', zh: 'SSH 端口' }, mutability: 'operators-own' }),
  nodeAddress: setting(address.optional(), {
    about: { en: 'the node IP, if it differs from the SSH address', zh: '集群内部使用的地址，仅当与上面不同时填写' },
  }),
  nodeAddressV6: setting(addressV6.optional(), {
    about: {
      en: 'with dual stack, the node’s IPv6 address, on the same NIC as the node IP; detected by default',
      zh: '双栈集群中节点的 IPv6 地址，须与节点 IP 在同一块网卡上；默认自动识别',
    },
  }),
  interface: setting(interfaceName.optional(), {
    about: { en: 'the NIC that has the node IP; detected by default', zh: '该地址所在的网卡，默认自动识别' },
  }),
  hostname: setting(hostname.optional(), {
    about: {
      en: 'a host name to set. If omitted, the host keeps its current name, which is also its Kubernetes node name',
      zh: '要设置的主机名。不填则保留主机原有的名称；它也是节点在 Kubernetes 中的名称',
    },
  }),
  roles: setting(z.array(role, withFormat('list')).min(1, withFormat('filledList')), {
    about: {
      en: 'the node’s roles, in any combination. If no node has `etcd`, the masters run it: [etcd hosts](reference/etcd-hosts.md)',
      zh: '节点的角色，可任意组合。没有节点具有 `etcd` 角色时，etcd 运行在 master 上，见 [独立的 etcd 主机](reference/etcd-hosts.zh-CN.md)',
    },
  }),
  labels: setting(z.record(labelKey, labelValue, withFormat('map')).default({}), {
    about: { en: 'Kubernetes node labels', zh: 'Kubernetes 标签' },
    mutability: 'api',
  }),
  taints: setting(z.array(taint, withFormat('list')).default([]), {
    about: { en: 'Kubernetes node taints', zh: 'Kubernetes 污点' },
    mutability: 'api',
  }),
  access: setting(access.optional(), {
    about: { en: 'an SSH login for this node, overriding the default one', zh: '该节点单独的登录方式，取代共用的登录方式' },
    mutability: 'operators-own',
  }),
  /** Merged over the spec's `storage` for this node. */
  storage: setting(storage.optional(), {
    about: { en: 'data directories for this node, overriding the defaults', zh: '该节点单独的数据目录' },
  }),
});
export type NodeSpec = z.infer<typeof nodeSpec>;

/** A dedicated load balancer host for the API (an LVS director), which is not a node. */
export const endpointHost = z.strictObject({
  address: nodeSpec.shape.address,
  port: nodeSpec.shape.port,
  nodeAddress: setting(address.optional(), {
    about: {
      en: 'the director’s address in the VIP’s subnet, if different from the SSH address',
      zh: '虚拟 IP 所在网段中的地址，仅当与上面不同时填写',
    },
  }),
  access: setting(access.optional(), {
    about: {
      en: 'an SSH login for this LVS director, overriding the default one',
      zh: '该调度器单独的登录方式，取代共用的登录方式',
    },
  }),
});
export type EndpointHostSpec = z.infer<typeof endpointHost>;
