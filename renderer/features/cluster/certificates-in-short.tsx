import { Button } from '@mantine/core';
import { useState } from 'react';
import { byEnd } from '../../../shared/cluster/certificates/by-end.ts';
import { purposeOf } from '../../../shared/cluster/certificates/purpose.ts';
import type { CertificateSummary } from '../../../shared/contract/hand-over.ts';
import { CertificatesTable, soonDays } from '../../components/hand-over-tables.tsx';
import { Panel } from '../../components/panel.tsx';
import { after } from '../../locales/after.ts';
import { clusterWords } from '../../locales/cluster.ts';
import { day, daysUntil } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { purposes } from '../../locales/purposes.ts';
import { shared } from '../../locales/shared.ts';

/** How many expiry dates are listed; the whole table has the others. */
const maxDates = 3;

/** When the certificates of a cluster expire and what they are for, one line for each date, with a button for the whole table. */
export function CertificatesInShort({ certificates }: { readonly certificates: readonly CertificateSummary[] }) {
  const messages = useWords(after);
  const common = useWords(shared);
  const clusterLabels = useWords(clusterWords);
  const purposeLabels = useWords(purposes);
  const language = useLanguage();
  const [now] = useState(() => Date.now());
  const [showAll, setShowAll] = useState(false);
  if (showAll) return <CertificatesTable certificates={certificates} first={certificates.length} />;
  const purposeLabel = (name: string) => {
    const purpose = purposeOf(name);
    return purpose === undefined ? name : purposeLabels[purpose];
  };
  return (
    <Panel
      title={messages.certificates}
      aside={
        <Button size="xs" variant="default" onClick={() => setShowAll(true)}>
          {common.showAll(certificates.length)}
        </Button>
      }
      flush
    >
      <table className="plain">
        <thead>
          <tr>
            <th>{messages.validUntil}</th>
            <th aria-label={clusterLabels.timeLeft} />
            <th className="right whole">{clusterLabels.count}</th>
            <th>{clusterLabels.purpose}</th>
          </tr>
        </thead>
        <tbody>
          {byEnd(certificates)
            .slice(0, maxDates)
            .map(({ end, ending }) => {
              const daysLeft = daysUntil(end, now);
              return (
                <tr key={end}>
                  <td className="number">{day(end, language)}</td>
                  <td>
                    <span className={`chip ${daysLeft < 0 ? 'bad' : daysLeft < soonDays ? 'warn' : ''}`}>
                      {messages.days(daysLeft)}
                    </span>
                  </td>
                  <td className="right number">{ending.length}</td>
                  <td>{[...new Set(ending.map(({ name }) => purposeLabel(name)))].join(' · ')}</td>
                </tr>
              );
            })}
        </tbody>
      </table>
    </Panel>
  );
}
