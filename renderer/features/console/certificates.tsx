import { Button } from '@mantine/core';
import { useState } from 'react';
import { useCall } from '../../api/use-call.ts';
import { Screen } from '../../components/screen.tsx';
import { Answer } from '../../components/states.tsx';
import { clusterWords } from '../../locales/cluster.ts';
import { useWords } from '../../locales/language.tsx';
import { consolePages } from '../../router/console-pages.ts';
import { useBegin, useCluster } from '../../store/use-cluster.tsx';
import { CertificatesInShort } from '../cluster/certificates-in-short.tsx';
import { CertificatesPanel } from '../cluster/certificates-panel.tsx';

/** The certificates page: expiry dates, the certificates found on the nodes, and renewal. */
export function Certificates() {
  const title = useWords(consolePages.certificates.title);
  const messages = useWords(clusterWords);
  const dir = useCluster(({ summary }) => summary.dir);
  const openDialog = useBegin();
  // an unfinished renewal has to be completed before anything else
  const [isResume, setIsResume] = useState(false);
  const [handover, refetch] = useCall(dir, (engine, signal) => engine['handOver.summary']({ dir }, signal));
  const [vault] = useCall(dir, (engine, signal) => engine['vault.status']({ dir }, signal));
  const hasNoKeys = vault.state === 'answered' && vault.answer.erased !== undefined;
  const renew = openDialog && (() => openDialog({ operation: 'renew', goesOn: isResume }));
  return (
    <Screen title={title} actions={isResume && renew ? <Button onClick={renew}>{messages.resumeRenewal}</Button> : undefined}>
      <Answer of={handover} again={refetch}>
        {({ certificates }) => <CertificatesInShort certificates={certificates} />}
      </Answer>
      <CertificatesPanel dir={dir} looked={setIsResume} renew={hasNoKeys ? undefined : renew} />
    </Screen>
  );
}
