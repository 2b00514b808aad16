import { Button } from '@mantine/core';
import { Suspense } from 'react';
import { useCall } from '../../api/use-call.ts';
import { lazyScreen } from '../../components/lazy-screen.tsx';
import { dictionary } from '../../locales/dictionary.ts';
import { useMessages } from '../../locales/language.tsx';
import { routeToHash } from '../../router/route.ts';

export const entryMessages = dictionary({
  en: {
    open: 'Open an existing cluster',
    lead: 'Assess, back up and renew the certificates of a cluster installed by kubeadm, KubeKey, Kubespray or sealos.',
  },
  zh: { open: '打开已有集群', lead: '集群由 kubeadm、KubeKey、Kubespray 或 sealos 安装？可以评估、备份并续期证书。' },
});

const AdoptedList = lazyScreen(
  async () => (await import('./adopted-list.tsx')).AdoptedList,
  () => null,
);

/** The start page's way to clusters that Barque did not install. */
export function AdoptEntry() {
  const messages = useMessages(entryMessages);
  const [list, refetch] = useCall('adopted', (engine, signal) => engine['adopt.list']({}, signal));
  return (
    <div className="panel">
      <div className="title">
        <span className="quiet">{messages.lead}</span>
        <Button variant="default" component="a" href={routeToHash({ page: 'adopt' })} flex="none">
          {messages.open}
        </Button>
      </div>
      {list.state === 'answered' && list.answer.length > 0 && (
        <Suspense>
          <AdoptedList clusters={list.answer} onChanged={refetch} />
        </Suspense>
      )}
    </div>
  );
}
