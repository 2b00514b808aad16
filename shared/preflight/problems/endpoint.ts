import { kind } from '../../problems/define.ts';

/** What is wrong with the VIP. */
export const endpoint = {
  'check.vip-taken': kind<{ address: string; mac: string }>({
    retry: false,
    en: (p) => ({
      what: 'The VIP of the endpoint is in use',
      found: `${p.address} answers (MAC ${p.mac})`,
      expected: 'an unused address',
      remedies: [
        'Choose another address for the endpoint (`endpoint.address`)',
        'Or free the address: find the device by its MAC',
      ],
    }),
    zh: (p) => ({
      what: '虚拟 IP 已被占用',
      found: `${p.address} 有应答（MAC ${p.mac}）`,
      expected: '未被使用的地址',
      remedies: ['为 API 地址另选地址（`endpoint.address`）', '或按 MAC 找到占用的设备并释放该地址'],
    }),
  }),
  'check.vip-on-node': kind<{ address: string }>({
    retry: false,
    en: (p) => ({
      what: 'The VIP of the endpoint is already on this host',
      found: `${p.address} on a NIC of the host`,
      expected: 'an address that no host has',
      remedies: ['Choose another address for the endpoint (`endpoint.address`)', 'Or remove the address from the host'],
    }),
    zh: (p) => ({
      what: '虚拟 IP 已经在该主机上',
      found: `该主机的网卡上有 ${p.address}`,
      expected: '没有主机使用的地址',
      remedies: ['为 API 地址另选地址（`endpoint.address`）', '或从该主机删除此地址'],
    }),
  }),
  'check.vip-reserved': kind<{ address: string; network: string; why: 'network' | 'broadcast' | 'gateway' }>({
    retry: false,
    en: (p) => ({
      what: 'The VIP of the endpoint cannot be a host’s',
      found: {
        network: `${p.address} is the address of the network ${p.network} itself`,
        broadcast: `${p.address} means all hosts of ${p.network}`,
        gateway: `${p.address} is the default gateway of the host`,
      }[p.why],
      expected: `a free address of ${p.network}`,
      remedies: ['Choose another address for the endpoint (`endpoint.address`)'],
    }),
    zh: (p) => ({
      what: '虚拟 IP 不能用作主机地址',
      found: {
        network: `${p.address} 是网段 ${p.network} 的网络地址`,
        broadcast: `${p.address} 是网段 ${p.network} 的广播地址`,
        gateway: `${p.address} 是该主机的默认网关`,
      }[p.why],
      expected: `${p.network} 中的空闲地址`,
      remedies: ['为 API 地址另选地址（`endpoint.address`）'],
    }),
  }),
  'check.vip-outside': kind<{ address: string; network: string; card: string }>({
    retry: false,
    en: (p) => ({
      what: "The VIP is not in the network of the host's NIC",
      found: `${p.address}, and ${p.card} is in ${p.network}`,
      expected: 'an address in that network: Keepalived moves it between hosts of one network',
      remedies: [
        'Choose an address of that network for the endpoint (`endpoint.address`)',
        'Or give the hosts that hold it their addresses in the network of the VIP (`nodeAddress`)',
      ],
    }),
    zh: (p) => ({
      what: '虚拟 IP 不在该主机网卡所在的网络',
      found: `${p.address}，而 ${p.card} 属于 ${p.network}`,
      expected: '该网络中的地址：Keepalived 只能在同一网络的网卡之间漂移',
      remedies: [
        '为 API 地址选择该网络中的地址（`endpoint.address`）',
        '或为持有虚拟 IP 的各主机填写其在 VIP 所在网络中的地址（`nodeAddress`）',
      ],
    }),
  }),
};
