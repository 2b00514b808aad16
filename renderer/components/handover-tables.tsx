import { Button } from '@mantine/core';
import type { ReactNode } from 'react';
import type { CertificateSummary } from '../../shared/contract/handover.ts';
import type { Output } from '../../shared/contract/engine-api.ts';
import { handoverMessages } from '../locales/handover.ts';
import { formatByteSize, formatDay, daysUntil } from '../locales/format.ts';
import { useLanguage, useMessages } from '../locales/language.tsx';
import { CertificatePurpose } from './certificate-purpose.tsx';
import { Panel } from './panel.tsx';
import { ProblemList } from './problem-card.tsx';
import { TablePanel } from './table-panel.tsx';
import { useSaveExport } from './use-save-export.ts';

type Summary = Output<'handOver.summary'>;

/** Certificates that expire within this many days are highlighted. */
export const expiryWarningDays = 60;

/** The cluster's certificates, sorted by expiry. */
export function CertificatesTable({
  certificates,
  limit,
}: {
  readonly certificates: readonly CertificateSummary[];
  /** The number of rows shown initially. */
  readonly limit?: number;
}) {
  const messages = useMessages(handoverMessages);
  const language = useLanguage();
  const now = Date.now();
  const sorted = [...certificates].sort((a, b) => Date.parse(a.notAfter) - Date.parse(b.notAfter));
  return (
    <TablePanel
      title={messages.certificates}
      headers={[messages.name, messages.host, messages.validUntil, '']}
      rows={sorted}
      {...(limit !== undefined && { limit })}
    >
      {({ name, host, notAfter, authority }) => {
        const days = daysUntil(notAfter, now);
        return (
          <tr key={`${name} ${host ?? ''}`}>
            <td>
              <CertificatePurpose name={name} /> {authority && <span className="chip">{messages.authority}</span>}
            </td>
            <td className="mono whole">{host ?? '–'}</td>
            <td className="number">{formatDay(notAfter, language)}</td>
            <td>
              <span className={`chip ${days < 0 ? 'bad' : days < expiryWarningDays ? 'warn' : ''}`}>{messages.days(days)}</span>
            </td>
          </tr>
        );
      }}
    </TablePanel>
  );
}

/** The files in the workspace's exports. */
export function FilesTable({ files }: Pick<Summary, 'files'>) {
  const messages = useMessages(handoverMessages);
  const language = useLanguage();
  const save = useSaveExport();
  return (
    <TablePanel
      title={messages.files}
      intro={<ProblemList problems={save.problems} />}
      headers={[messages.file, { right: messages.size }, { right: '' }]}
      rows={files}
    >
      {({ path, size }) => (
        <tr key={path}>
          <td className="mono long">{path}</td>
          <td className="right number">{formatByteSize(size, language)}</td>
          <td className="right">
            <Button
              size="compact-xs"
              variant="default"
              aria-label={`${messages.download} ${path}`}
              disabled={save.busy}
              onClick={() => save.run(path)}
            >
              {messages.download}
            </Button>
          </td>
        </tr>
      )}
    </TablePanel>
  );
}

/** A short description of the cluster. */
export function ClusterOverview({
  title,
  facts,
}: {
  readonly title?: string;
  readonly facts: readonly (readonly [string, ReactNode])[];
}) {
  return (
    <Panel title={title}>
      <dl className={title === undefined ? 'facts' : 'facts many'}>
        {facts.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            {/* addresses, versions and paths, but no sentences */}
            <dd className={typeof value === 'string' && /^\S+$|[/\\]/.test(value) ? 'mono' : undefined}>{value}</dd>
          </div>
        ))}
      </dl>
    </Panel>
  );
}
