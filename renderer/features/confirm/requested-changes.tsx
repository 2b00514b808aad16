import type { PendingChange, PermanentSetting } from '../../../shared/cluster/pending.ts';
import { ClusterOverview } from '../../components/handover-tables.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { consoleMessages } from '../../locales/console.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { useIsChangedByMove } from '../network/use-immutable-field.ts';
import { formatValue, settingLabel } from './setting-text.ts';

/** The requested changes, with their old and new values. */
export function RequestedChanges({ changes }: { readonly changes: readonly PendingChange[] }) {
  const messages = useMessages(consoleMessages).pending;
  const language = useLanguage();
  const isChangedByMove = useIsChangedByMove();
  if (changes.length === 0) return null;
  const toCells = (change: PendingChange): readonly [what: string, before: string, after: string, blocker?: string] => {
    if (change.kind === 'add-node') return [messages.addNode(change.node), '–', `${change.roles.join(', ')} · ${change.address}`];
    // 'missing-row': a node of the cluster was deleted from the node table, which does not remove it
    if (change.kind === 'missing-row') return [messages.missingRow(change.node), change.node, '–', messages.removeInstead];
    // both values are JSON
    const { path, node, was: applied, wanted: requested, applicable } = change;
    const what = `${settingLabel(path, language)}${node === undefined ? '' : ` · ${node}`}`;
    const cells = [what, formatValue(path, applied, language), formatValue(path, requested, language)] as const;
    if (applicable) return cells;
    if (isChangedByMove(path)) return [...cells, messages.moveInstead];
    return [...cells, path === 'kubernetes.version' ? messages.upgradeInstead : messages.cannotChange];
  };
  return (
    <TablePanel
      title={messages.requested}
      headers={[messages.what, messages.before, messages.after]}
      rows={changes.map(toCells)}
      // changes with a blocker have a fourth cell, and come first in a truncated list
      urgency={(cells) => cells.length}
    >
      {([what, before, after, blocker], index) => (
        <tr key={index}>
          <td className="long">{what}</td>
          <td className="long quiet">{before}</td>
          <td className="long">
            <strong>{after}</strong> {blocker !== undefined && <span className="chip bad">{blocker}</span>}
          </td>
        </tr>
      )}
    </TablePanel>
  );
}

/** Lists the settings that become immutable with the first deployment. */
export function PermanentSettings({ settings }: { readonly settings: readonly PermanentSetting[] }) {
  const messages = useMessages(consoleMessages).pending;
  const language = useLanguage();
  const isChangedByMove = useIsChangedByMove();
  if (settings.length === 0) return null;
  const facts = settings
    .filter(({ path }) => !isChangedByMove(path))
    .map(({ path, value }) => [settingLabel(path, language), formatValue(path, value, language)] as const);
  return <ClusterOverview title={messages.permanent} facts={facts} />;
}
