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

/** When the certificates expire, what the nodes really have, and their renewal. */
export function Certificates() {
  const title = useWords(consolePages.certificates.title);
  const words = useWords(clusterWords);
  const dir = useCluster(({ summary }) => summary.dir);
  const begin = useBegin();
  // an unfinished renewal has to be completed before anything else
  const [goesOn, setUnfinished] = useState(false);
  const [known, again] = useCall(dir, (engine, signal) => engine['handOver.summary']({ dir }, signal));
  const [vault] = useCall(dir, (engine, signal) => engine['vault.status']({ dir }, signal));
  const hasNoKeys = vault.state === 'answered' && vault.answer.erased !== undefined;
  const renew = begin && (() => begin({ operation: 'renew', goesOn }));
  return (
    <Screen title={title} actions={goesOn && renew ? <Button onClick={renew}>{words.goOnRenewing}</Button> : undefined}>
      <Answer of={known} again={again}>
        {({ certificates }) => <CertificatesInShort certificates={certificates} />}
      </Answer>
      <CertificatesPanel dir={dir} looked={setUnfinished} renew={hasNoKeys ? undefined : renew} />
    </Screen>
  );
}
