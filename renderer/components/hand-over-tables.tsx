import { Button } from '@mantine/core';
import type { ReactNode } from 'react';
import type { CertificateSummary } from '../../shared/contract/hand-over.ts';
import type { Output } from '../../shared/contract/engine-api.ts';
import { after } from '../locales/after.ts';
import { bytes, day, daysUntil } from '../locales/format.ts';
import { useLanguage, useWords } from '../locales/language.tsx';
import { Purpose } from './certificate-purpose.tsx';
import { Panel } from './panel.tsx';
import { ProblemList } from './problem-card.tsx';
import { TablePanel } from './table-panel.tsx';
import { useSaveExport } from './use-save-export.ts';

type Summary = Output<'handOver.summary'>;

/** A certificate that expires earlier is marked, in days. */
export const soonDays = 60;

/** Its certificates, sorted by expiry. */
export function CertificatesTable({
  certificates,
  first,
}: {
  readonly certificates: readonly CertificateSummary[];
  /** How many are shown at first. */
  readonly first?: number;
}) {
  const words = useWords(after);
  const language = useLanguage();
  const now = Date.now();
  const sorted = [...certificates].sort((a, b) => Date.parse(a.notAfter) - Date.parse(b.notAfter));
  return (
    <TablePanel
      title={words.certificates}
      heads={[words.name, words.host, words.validUntil, '']}
      rows={sorted}
      {...(first !== undefined && { first })}
    >
      {({ name, host, notAfter, authority }) => {
        const days = daysUntil(notAfter, now);
        return (
          <tr key={`${name} ${host ?? ''}`}>
            <td>
              <Purpose name={name} /> {authority && <span className="chip">{words.authority}</span>}
            </td>
            <td className="mono whole">{host ?? '–'}</td>
            <td className="number">{day(notAfter, language)}</td>
            <td>
              <span className={`chip ${days < 0 ? 'bad' : days < soonDays ? 'warn' : ''}`}>{words.days(days)}</span>
            </td>
          </tr>
        );
      }}
    </TablePanel>
  );
}

/** The files in the workspace's exports. */
export function FilesTable({ files }: Pick<Summary, 'files'>) {
  const words = useWords(after);
  const language = useLanguage();
  const save = useSaveExport();
  return (
    <TablePanel
      title={words.files}
      before={<ProblemList problems={save.problems} />}
      heads={[words.file, { right: words.size }, { right: '' }]}
      rows={files}
    >
      {({ path, size }) => (
        <tr key={path}>
          <td className="mono long">{path}</td>
          <td className="right number">{bytes(size, language)}</td>
          <td className="right">
            <Button
              size="compact-xs"
              variant="default"
              aria-label={`${words.download} ${path}`}
              disabled={save.busy}
              onClick={() => save.run(path)}
            >
              {words.download}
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
