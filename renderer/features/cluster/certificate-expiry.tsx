import { useState } from 'react';
import { groupByExpiry } from '../../../shared/cluster/certificates/expiry-groups.ts';
import { findCertificatePurpose } from '../../../shared/cluster/certificates/purpose.ts';
import type { CertificateSummary } from '../../../shared/contract/handover.ts';
import { expiryWarningDays } from '../../components/handover-tables.tsx';
import { Panel } from '../../components/panel.tsx';
import { handoverMessages } from '../../locales/handover.ts';
import { clusterMessages } from '../../locales/cluster.ts';
import { formatDay, daysUntil } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { purposeMessages } from '../../locales/purposes.ts';

/** How many expiry dates are listed; the whole table has the others. */
const maxDates = 3;

/** When the certificates of a cluster expire and what they are for, one line for each date. */
export function CertificateExpirySummary({ certificates }: { readonly certificates: readonly CertificateSummary[] }) {
  const messages = useMessages(handoverMessages);
  const clusterLabels = useMessages(clusterMessages);
  const purposeLabels = useMessages(purposeMessages);
  const language = useLanguage();
  const [now] = useState(() => Date.now());
  const purposeLabel = (name: string) => {
    const purpose = findCertificatePurpose(name);
    return purpose === undefined ? name : purposeLabels[purpose];
  };
  return (
    <Panel title={messages.certificates} flush>
      <table className="plain">
        <thead>
          <tr>
            <th>{messages.validUntil}</th>
            <th aria-label={clusterLabels.timeLeft} />
            <th>{clusterLabels.purpose}</th>
          </tr>
        </thead>
        <tbody>
          {groupByExpiry(certificates)
            .slice(0, maxDates)
            .map(({ expiresAt, certificates }) => {
              const daysLeft = daysUntil(expiresAt, now);
              return (
                <tr key={expiresAt}>
                  <td className="number">{formatDay(expiresAt, language)}</td>
                  <td>
                    <span className={`chip ${daysLeft < 0 ? 'bad' : daysLeft < expiryWarningDays ? 'warn' : ''}`}>
                      {messages.days(daysLeft)}
                    </span>
                  </td>
                  <td>{[...new Set(certificates.map(({ name }) => purposeLabel(name)))].join(' · ')}</td>
                </tr>
              );
            })}
        </tbody>
      </table>
    </Panel>
  );
}
