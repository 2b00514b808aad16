import { Button } from '@mantine/core';
import { useState } from 'react';
import type { Output } from '../../../shared/contract/engine-api.ts';
import { useAction } from '../../api/use-action.ts';
import { useCall } from '../../api/use-call.ts';
import { FormDialog } from '../../components/form-dialog.tsx';
import { BrowseButton } from '../../components/path-picker.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { saveText } from '../../components/save-file.ts';
import { TablePanel } from '../../components/table-panel.tsx';
import { formatNameList } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { useCluster } from '../../store/use-cluster.tsx';
import { accessMessages } from './words.ts';

interface SshAddress {
  readonly address: string;
  readonly port: number;
}

/** Parses a name of a known_hosts file, which leaves out port 22. Undefined for a list of names, or a pattern. */
function parseHostName(name = ''): SshAddress | undefined {
  const [, address, port = '22'] = /^\[([^\]]+)\]:(\d+)$/.exec(name) ?? /^([\w.:-]+)$/.exec(name) ?? [];
  return address === undefined ? undefined : { address, port: Number(port) };
}

const formatAddress = ({ address, port }: SshAddress): string => (port === 22 ? address : `${address}:${port}`);

/** The SSH host keys that the workspace trusts, with their import, export and removal. */
export function HostKeysPanel() {
  const { hostKeys: messages, action } = useMessages(accessMessages);
  const language = useLanguage();
  const dir = useCluster(({ summary }) => summary.dir);
  const [query, refetch] = useCall(dir, (engine, signal) => engine['hosts.keys']({ dir }, signal));
  const [imported, setImported] = useState<Output<'hosts.importKeys'>>();
  const [removing, setRemoving] = useState<SshAddress>();
  const importKeys = useAction(async (engine, signal, path: string) => {
    setImported(undefined);
    setImported(await engine['hosts.importKeys']({ dir, path }, signal));
    refetch();
  });
  const { keys = [], lines = [] } = query.state === 'answered' ? query.answer : {};
  return (
    <>
      <TablePanel
        title={messages.title}
        headerExtra={
          <>
            <BrowseButton size="xs" title={messages.importTitle} target="file" onSelect={importKeys.run}>
              {messages.import}
            </BrowseButton>
            <Button
              size="xs"
              variant="default"
              disabled={lines.length === 0}
              onClick={() => saveText('known_hosts', 'application/octet-stream', `${lines.join('\n')}\n`)}
            >
              {messages.export}
            </Button>
          </>
        }
        intro={
          imported ? (
            <p className="note" role="status">
              {messages.imported(imported.added, imported.known, imported.skipped)}{' '}
              {imported.conflicts.length > 0 && (
                <strong>{messages.conflicts(formatNameList(imported.conflicts, language, 10))}</strong>
              )}
            </p>
          ) : (
            query.state === 'answered' && keys.length === 0 && <p className="note quiet">{messages.none}</p>
          )
        }
        headers={[messages.host, messages.fingerprint, { right: action }]}
        rows={keys}
      >
        {({ host, type, fingerprint }, index) => {
          const address = parseHostName(host);
          const name = address ? formatAddress(address) : host;
          return (
            <tr key={index}>
              <td className={name === undefined ? 'quiet' : 'mono long'}>{name ?? messages.hashed}</td>
              <td className="mono long">
                {fingerprint} <span className="quiet">{type}</span>
              </td>
              <td className="right">
                {address && (
                  <Button
                    size="compact-xs"
                    variant="subtle"
                    aria-label={`${messages.remove} ${name}`}
                    onClick={() => setRemoving(address)}
                  >
                    {messages.remove}
                  </Button>
                )}
              </td>
            </tr>
          );
        }}
      </TablePanel>
      <ProblemList problems={[...(query.state === 'failed' ? query.problems : []), ...importKeys.problems]} />
      {removing && <RemoveDialog host={removing} onRemoved={refetch} close={() => setRemoving(undefined)} />}
    </>
  );
}

function RemoveDialog({
  host,
  onRemoved,
  close,
}: {
  readonly host: SshAddress;
  readonly onRemoved: () => void;
  readonly close: () => void;
}) {
  const messages = useMessages(accessMessages).hostKeys;
  const dir = useCluster(({ summary }) => summary.dir);
  const remove = useAction(async (engine, signal) => {
    await engine['hosts.forgetKey']({ dir, ...host }, signal);
    onRemoved();
    close();
  });
  return (
    <FormDialog
      title={messages.removeTitle(formatAddress(host))}
      action={remove}
      submitLabel={messages.confirmRemove}
      dangerous
      canSubmit
      close={close}
    >
      <p>{messages.removeLead}</p>
    </FormDialog>
  );
}
