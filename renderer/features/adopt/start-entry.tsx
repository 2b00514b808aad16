import { Button } from '@mantine/core';
import { dictionary } from '../../locales/dictionary.ts';
import { useMessages } from '../../locales/language.tsx';
import { routeToHash } from '../../router/route.ts';

export const entryMessages = dictionary({
  en: {
    adopted: 'Adopted',
    open: 'Open an existing cluster',
    lead: 'Assess, back up and renew the certificates of a cluster installed by kubeadm, KubeKey, Kubespray or sealos.',
  },
  zh: {
    adopted: '纳管',
    open: '打开已有集群',
    lead: '集群由 kubeadm、KubeKey、Kubespray 或 sealos 安装？可以评估、备份并续期证书。',
  },
});

/** The start page's way to clusters that Barque did not install. */
export function AdoptEntry() {
  const messages = useMessages(entryMessages);
  return (
    <div className="panel">
      <div className="title">
        <span className="quiet">{messages.lead}</span>
        <Button variant="default" component="a" href={routeToHash({ page: 'adopt' })} flex="none">
          {messages.open}
        </Button>
      </div>
    </div>
  );
}
