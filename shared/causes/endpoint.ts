import type { KnownCause } from './known-cause.ts';

/** Another group in the same network uses the same virtual router ID. acassen/keepalived#2444 and #1515. */
export const routerIdTaken: KnownCause = {
  id: 'router-id-taken',
  source: 'Keepalived',
  pattern: /ip address associated with VRID (\d{1,3}) not present in MASTER advert/,
  messages: {
    en: (id = '') => ({
      what: `Another VRRP group on this network also uses virtual router ID ${id}`,
      remedies: [
        'Change the other group’s virtual router ID: the cluster’s cannot be changed after its first master is deployed',
        {
          cli: 'If the cluster holds no data yet, delete the cluster (`barque reset --all`), choose an `endpoint.virtualRouterId` that is unused in this network, and deploy again',
          ui: 'If the cluster holds no data yet, delete the cluster, choose an `endpoint.virtualRouterId` that is unused in this network, and deploy again',
        },
      ],
    }),
    zh: (id = '') => ({
      what: `此网络中还有其他设备使用虚拟路由器 ID ${id}`,
      remedies: [
        '让此网络中的其他设备改用别的 ID：从创建第一台 master 起，集群的 ID 就不能再更改',
        {
          cli: '如果集群中还没有数据，也可以卸载集群（`barque reset --all`），另选一个此网络中无人使用的 `endpoint.virtualRouterId`，然后重新部署',
          ui: '如果集群中还没有数据，也可以卸载集群，另选一个此网络中无人使用的 `endpoint.virtualRouterId`，然后重新部署',
        },
      ],
    }),
  },
  commands: () => ['tcpdump -n -c 5 vrrp'],
};

/**
 * The NIC for the VIP does not exist, for example after it was renamed. acassen/keepalived#1036 and #963.
 */
export const nicMissing: KnownCause = {
  id: 'card-missing',
  source: 'Keepalived',
  pattern:
    /interface ([\w.@:-]{1,32}) for vrrp_instance \S{1,64} doesn't exist|Cant find interface ([\w.@:-]{1,32}) for vrrp_instance/,
  messages: {
    en: (nic = '') => ({
      what: `The NIC ${nic} does not exist on the host`,
      remedies: ['If the NIC was renamed, rerun the preflight checks and resume the run to pick up the new name'],
    }),
    zh: (nic = '') => ({
      what: `主机上不存在网卡 ${nic}`,
      remedies: ['如果网卡改了名，请重新检查主机并继续运行：配置会随之更新'],
    }),
  },
  commands: () => ['ip -brief link'],
};

/** HAProxy cannot listen on its configured address or port. haproxytech/helm-charts#263. */
export const balancerCannotListen: KnownCause = {
  id: 'balancer-cannot-listen',
  source: 'HAProxy',
  pattern: /cannot bind socket(?: \([\w ]{1,40}\) for)? \[([\d.:]{3,40})\]/,
  messages: {
    en: (address = '') => ({
      what: `HAProxy cannot listen on ${address}`,
      remedies: [
        'Check whether another process uses the port, and whether the host allows binding to a non-local address (`net.ipv4.ip_nonlocal_bind`)',
      ],
    }),
    zh: (address = '') => ({
      what: `HAProxy 无法监听 ${address}`,
      remedies: ['检查端口是否被其他程序占用，以及主机能否监听不属于自己的地址（`net.ipv4.ip_nonlocal_bind`）'],
    }),
  },
  commands: () => ['ss --listening --tcp --processes --numeric', 'sysctl net.ipv4.ip_nonlocal_bind'],
};
