import { skipDrainField } from '../../../shared/operations/drain-fields.ts';
import { dictionary } from '../../locales/dictionary.ts';

export const moveDialogMessages = dictionary({
  en: {
    title: 'Change the cluster’s addresses',
    lead: 'Configure the new addresses on the hosts first. On a running cluster, you can change the addresses of workers and of one master. Alternatively, you can change the endpoint. For any other change, shut the cluster down.',
    list: 'New addresses',
    listHint:
      'One entry per line, in any of these forms: NODE NEW_IP, OLD_IP NEW_IP, OLD_SUBNET NEW_SUBNET, or NEW_IP. Leave empty to finish an earlier address change.',
    kind: 'Endpoint',
    endpoint: 'New VIP',
    address: 'Address of the new endpoint',
    keepOldEndpoint: 'Keep the old endpoint running until I finish the change',
    skipDrain: skipDrainField.label.en,
    losePods: 'Accept the loss of these pods',
    endpointHint: (address: string) =>
      `Currently ${address}. Leave empty if the endpoint does not change or is already in the list above.`,
    check: 'Check the addresses',
    skipUnreachable: 'Continue without these nodes',
    discardEdits: 'Discard the manual edits',
    confirm: 'Change the addresses',
  },
  zh: {
    title: '更换集群 IP',
    lead: '请先在各主机上配置好新 IP。集群运行期间，可以更换 API 地址，或更换 worker 和一台 master 的 IP；其他更换需先停机。',
    list: '新 IP',
    listHint: '每行填写节点及其新 IP、原 IP 和新 IP、原网段和新网段，或只填写新 IP。留空则继续完成上次的更换。',
    kind: 'API 地址类型',
    endpoint: '新 VIP',
    address: '新的 API 地址',
    keepOldEndpoint: '完成更换之前，保留原有的 API 地址',
    skipDrain: skipDrainField.label.zh,
    losePods: '允许丢失这些 Pod',
    endpointHint: (address) => `当前为 ${address}。保持不变或已包含在列表中时请留空。`,
    check: '检查 IP',
    skipUnreachable: '跳过这些节点并继续',
    discardEdits: '放弃手工修改',
    confirm: '更换 IP',
  },
});
