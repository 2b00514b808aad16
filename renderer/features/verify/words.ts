import { dictionary } from '../../locales/dictionary.ts';

export const verifyPanelMessages = dictionary({
  en: {
    title: 'Verification',
    start: 'Verify now',
    lead: 'Runs every test on the nodes: DNS, services, pods on all nodes, etcd, certificates. Nothing is changed; test pods are removed again.',
  },
  zh: {
    title: '验证',
    start: '立即验证',
    lead: '在节点上运行全部测试：DNS、Service、各节点上的 Pod、etcd、证书。不做任何更改，测试用的 Pod 随后删除。',
  },
});
