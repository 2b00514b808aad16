import { Button, Modal } from '@mantine/core';
import type { DraftFix, Finding, AutoFix } from '../../../shared/preflight/check.ts';
import { commandsFor, applyFixes } from '../../../shared/preflight/fixes.ts';
import { Commands } from '../../components/copy-button.tsx';
import { useLongList } from '../../components/long-list.tsx';
import { checksWords } from '../../locales/checks.ts';
import { useWords } from '../../locales/language.tsx';
import { shared } from '../../locales/shared.ts';
import { useEdit } from '../../store/use-cluster.tsx';
import { same } from '../../components/same.ts';

/**
 * Previews how findings will be resolved: the settings that will change, what the deployment fixes automatically, and the
 * commands to run on the hosts.
 */
export function FixDialog({
  fixes,
  byItself: autoFixes,
  findings,
  close,
}: {
  readonly fixes: readonly DraftFix[];
  readonly byItself: readonly AutoFix[];
  readonly findings: readonly Finding[];
  readonly close: () => void;
}) {
  const messages = useWords(checksWords);
  const common = useWords(shared);
  const edit = useEdit();
  const manualCommands = [...new Set(findings.flatMap(({ problem }) => problem.host ?? []))].flatMap((host) => {
    const lines = findings.filter(({ problem }) => problem.host === host).flatMap(commandsFor);
    return lines.length === 0 ? [] : [{ host, lines: [...new Set(lines)] }];
  });
  const handleApply = () => {
    edit((draft) => applyFixes(draft, fixes));
    close();
  };
  return (
    <Modal opened onClose={close} title={messages.fixTitle} size="xl" closeButtonProps={{ 'aria-label': common.close }}>
      <div className="stack">
        {fixes.length > 0 && (
          <section className="stack">
            <h3>{messages.fixDraft}</h3>
            <DraftFixTable all={fixes} />
            <p className="quiet">{messages.fixDraftLead}</p>
          </section>
        )}
        {autoFixes.length > 0 && (
          <section className="stack">
            <h3>{messages.autoFixTitle}</h3>
            <AutoFixTable all={autoFixes} />
            <p className="quiet">{messages.autoFixLead}</p>
          </section>
        )}
        {manualCommands.length > 0 && (
          <section className="stack">
            <h3>{messages.manualTitle}</h3>
            <p className="quiet">{messages.manualLead}</p>
            {manualCommands.map(({ host, lines }) => (
              <div key={host}>
                <span className="mono">{host}</span>
                <Commands lines={lines} />
              </div>
            ))}
          </section>
        )}
        <div className="dialog-actions">
          <Button variant={fixes.length === 0 ? 'filled' : 'default'} onClick={close}>
            {fixes.length === 0 ? common.close : common.cancel}
          </Button>
          {fixes.length > 0 && (
            <Button data-autofocus onClick={handleApply}>
              {messages.applyFixes(fixes.length)}
            </Button>
          )}
        </div>
      </div>
    </Modal>
  );
}

type Messages = typeof checksWords.en;

/** The settings that will change. The list is never truncated, because they are confirmed together. */
function DraftFixTable({ all: fixes }: { readonly all: readonly DraftFix[] }) {
  const messages = useWords(checksWords);
  const { shown: visibleRows, filter, more: showMore } = useLongList(fixes, { first: fixes.length });
  const formatValue = ({ what }: DraftFix, value: string) => (value === '' ? messages.none : valueLabel(messages, what, value));
  return (
    <>
      {filter}
      <table className="plain">
        <tbody>
          {visibleRows.map((fix) => (
            <tr key={`${fix.what} ${fix.host ?? ''}`}>
              <td>{messages.fixes[fix.what]}</td>
              <td className="mono">{fix.host ?? ''}</td>
              <td className="mono">
                <del>{formatValue(fix, fix.from)}</del> → <ins>{formatValue(fix, fix.to)}</ins>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {showMore}
    </>
  );
}

/** The automatic fixes, with one row for all hosts that get the same fix. */
function AutoFixTable({ all: fixes }: { readonly all: readonly AutoFix[] }) {
  const messages = useWords(checksWords);
  const { shown: visibleRows, filter, more: showMore } = useLongList(same(fixes, ({ what, found, to }) => [what, found, to]));
  return (
    <>
      {filter}
      <table className="plain">
        <tbody>
          {visibleRows.map(([fix, ...others]) => (
            <tr key={`${fix.what} ${fix.host}`}>
              <td className="whole">{messages.autoFixes[fix.what]}</td>
              <td className="mono">{[fix, ...others].map(({ host }) => host).join(' ')}</td>
              <td className="mono whole">
                {fix.found} → {valueLabel(messages, fix.what, fix.to)}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {showMore}
    </>
  );
}

/** Returns the label of an enum setting's value, or else the value itself. */
function valueLabel(messages: Messages, what: DraftFix['what'] | AutoFix['what'], value: string): string {
  const labels: Readonly<Record<string, string>> =
    what === 'time' || what === 'firewall' || what === 'cgroupV1' ? messages[what] : {};
  return labels[value] ?? value;
}
