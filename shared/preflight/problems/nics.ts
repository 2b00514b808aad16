import { kind, list } from '../../problems/define.ts';

/** No NIC has the address of a node. */
export const nics = {
  'check.node-address': kind<{ address: string; card: string; cards: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'No NIC of the host has the node address',
      found: list(p.cards) || 'no NIC with an address',
      expected: p.card === '' ? p.address : `${p.address} on ${p.card}`,
      remedies: [
        'Give the address that the cluster is to use on this host (`nodeAddress`); behind NAT it differs from the SSH address',
      ],
    }),
    zh: (p) => ({
      what: '主机的网卡上没有节点地址',
      found: list(p.cards, '、') || '没有带地址的网卡',
      expected: p.card === '' ? p.address : `${p.card} 上有 ${p.address}`,
      remedies: ['填写集群在该主机上使用的地址（`nodeAddress`）；经过 NAT 时与 SSH 地址不同'],
    }),
  }),
};
