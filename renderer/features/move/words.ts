import { dictionary } from '../../locales/dictionary.ts';

export const moveDialogMessages = dictionary({
  en: {
    title: 'Change the cluster’s addresses',
    lead: 'Starts the cluster on hosts that have new IP addresses. Configure the addresses on the hosts first. Barque recognises each host by its SSH host key.',
    list: 'New addresses',
    listHint:
      'On each line a node and its new address, an old and a new address, an old and a new network, or an address alone. Leave it empty to finish an earlier move.',
    endpoint: 'New VIP',
    endpointHint: (address: string) => `Now ${address}. Leave it empty if it stays, or if the list has it.`,
    check: 'Check the addresses',
    skipUnreachable: 'Continue without these workers',
    discardEdits: 'Discard the manual edits',
    confirm: 'Change the addresses',
  },
  zh: {
    title: '更换集群 IP',
    lead: '在已更换 IP 的主机上启动集群。请先在各主机上配置好新 IP。Barque 通过 SSH 主机密钥识别每台主机。',
    list: '新 IP',
    listHint: '每行填写节点及其新 IP、原 IP 和新 IP、原网段和新网段，或只填写新 IP。留空则继续完成上次的更换。',
    endpoint: '新 VIP',
    endpointHint: (address) => `当前为 ${address}。保持不变或已包含在列表中时请留空。`,
    check: '检查 IP',
    skipUnreachable: '跳过这些 worker 并继续',
    discardEdits: '放弃手工修改',
    confirm: '更换 IP',
  },
});
