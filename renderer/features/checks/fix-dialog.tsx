import { Button, Modal } from '@mantine/core';
import type { DraftFix, Finding, AutoFix } from '../../../shared/preflight/check.ts';
import { applyFixes } from '../../../shared/preflight/apply-fixes.ts';
import { remedyCommands } from '../../../shared/preflight/fixes.ts';
import { Commands } from '../../components/copy-button.tsx';
import { useLongList } from '../../components/long-list.tsx';
import { checksMessages } from '../../locales/checks.ts';
import { useMessages } from '../../locales/language.tsx';
import { commonMessages } from '../../locales/shared.ts';
import { useEdit } from '../../store/use-cluster.tsx';
import { groupByKey } from '../../components/group-by-key.ts';

/**
 * Previews how preflight findings will be resolved: the settings that will change, what the deployment fixes automatically,
 * and the commands to run on the hosts.
 */
export function FixDialog({
  fixes,
  autoFixes,
  findings,
  close,
}: {
  readonly fixes: readonly DraftFix[];
  readonly autoFixes: readonly AutoFix[];
  readonly findings: readonly Finding[];
  readonly close: () => void;
}) {
  const messages = useMessages(checksMessages);
  const common = useMessages(commonMessages);
  const edit = useEdit();
  const manualCommands = [...new Set(findings.flatMap(({ problem }) => problem.host ?? []))].flatMap((host) => {
    const lines = findings.filter(({ problem }) => problem.host === host).flatMap(remedyCommands);
    return lines.length === 0 ? [] : [{ host, lines: [...new Set(lines)] }];
  });
  const handleApply = () => {
    edit((draft) => applyFixes(draft, fixes));
    close();
  };
  return (
    <Modal opened onClose={close} title={messages.fixTitle} size="xl">
      <div className="stack">
        {fixes.length > 0 && (
          <section className="stack">
            <h3>{messages.fixDraft}</h3>
            <DraftFixTable fixes={fixes} />
            <p className="quiet">{messages.fixDraftLead}</p>
          </section>
        )}
        {autoFixes.length > 0 && (
          <section className="stack">
            <h3>{messages.autoFixTitle}</h3>
            <AutoFixTable fixes={autoFixes} />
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

type Messages = typeof checksMessages.en;

/** The settings that will change. The list is never truncated, because they are confirmed together. */
function DraftFixTable({ fixes }: { readonly fixes: readonly DraftFix[] }) {
  const messages = useMessages(checksMessages);
  const { visibleRows, filter, showMore } = useLongList(fixes, { limit: fixes.length });
  const formatValue = ({ what: setting }: DraftFix, value: string) =>
    value === '' ? messages.none : valueLabel(messages, setting, value);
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
function AutoFixTable({ fixes }: { readonly fixes: readonly AutoFix[] }) {
  const messages = useMessages(checksMessages);
  const { visibleRows, filter, showMore } = useLongList(groupByKey(fixes, ({ what, found, to }) => [what, found, to]));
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
function valueLabel(messages: Messages, setting: DraftFix['what'] | AutoFix['what'], value: string): string {
  const labels: Readonly<Record<string, string>> =
    setting === 'time' || setting === 'firewall' || setting === 'cgroupV1' ? messages[setting] : {};
  return labels[value] ?? value;
}
