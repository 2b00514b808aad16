import { Button } from '@mantine/core';
import type { ReactNode } from 'react';
import type { Output } from '../../shared/contract/engine-api.ts';
import { handoverMessages } from '../locales/handover.ts';
import { formatByteSize } from '../locales/format.ts';
import { useLanguage, useMessages } from '../locales/language.tsx';
import { Panel } from './panel.tsx';
import { ProblemList } from './problem-card.tsx';
import { TablePanel } from './table-panel.tsx';
import { useSaveExport } from './use-save-export.ts';

type Summary = Output<'handOver.summary'>;

/** Certificates that expire within this many days are highlighted. */
export const expiryWarningDays = 60;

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
