import { dictionary } from '../../locales/dictionary.ts';

export const verifyPanelMessages = dictionary({
  en: {
    title: 'Verification',
    start: 'Verify now',
    lead: 'Runs all health checks: DNS, Services, pods on every node, etcd and certificates. The test pods are deleted afterwards; nothing else is changed.',
  },
  zh: {
    title: '验证',
    start: '立即验证',
    lead: '在节点上运行全部测试：DNS、Service、各节点上的 Pod、etcd、证书。不做任何更改，测试用的 Pod 随后删除。',
  },
});
