import type { PendingChange, PermanentSetting } from '../../../shared/cluster/pending.ts';
import { endpointChoices, networkChoices, registryChoices } from '../../../shared/components/chosen.ts';
import type { Language } from '../../../shared/model/language.ts';
import { tryParseJson } from '../../../shared/model/text/json.ts';
import { formFields } from '../../../shared/spec/form-fields.ts';
import { ClusterOverview } from '../../components/handover-tables.tsx';
import { findSetting } from '../../components/settings.ts';
import { TablePanel } from '../../components/table-panel.tsx';
import { consoleMessages } from '../../locales/console.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { networkMessages } from '../../locales/network.ts';

const extraYamlField = 'more';

/** Returns a setting's label in the UI, or its path if it is entered as YAML. */
function settingLabel(path: string, language: Language): string {
  if (path === 'hardening') return networkMessages[language].hardening;
  const setting = findSetting(path, language);
  const isNested = /^(labels|applications)/.test(path);
  return setting === undefined || setting.field === extraYamlField || isNested ? path : setting.label.join(' › ');
}

const components = { 'endpoint.kind': endpointChoices, 'network.plugin.kind': networkChoices, 'registry.kind': registryChoices };
const maxValueLength = 200;

/** Formats a value as its form field shows it. */
function formatValue(path: string, json: string | undefined, language: Language): string {
  const messages = networkMessages[language];
  const value = tryParseJson(json ?? '');
  if (path === 'backup.interval')
    return typeof value === 'string' ? messages.everyHours(Number.parseInt(value, 10)) : messages.never;
  if (json === undefined || json === '[]') return '–';
  if (typeof value === 'boolean') return consoleMessages[language].pending[value ? 'on' : 'off'];
  if (typeof value !== 'string') {
    const text = Array.isArray(value) && value.every((item) => typeof item === 'string') ? value.join(', ') : json;
    return text.length > maxValueLength ? `${text.slice(0, maxValueLength)}…` : text;
  }
  const choices = Object.entries(components).find(([choicePath]) => choicePath === path)?.[1];
  const name =
    choices?.find(({ id }) => id === value)?.name ?? formFields.find((field) => field.path === path)?.choiceLabels?.[value];
  return name?.[language] ?? value.slice(0, maxValueLength);
}

/** The requested changes, with their old and new values. */
export function RequestedChanges({ changes }: { readonly changes: readonly PendingChange[] }) {
  const messages = useMessages(consoleMessages).pending;
  const language = useLanguage();
  if (changes.length === 0) return null;
  const toCells = (change: PendingChange): readonly [what: string, before: string, after: string, blocker?: string] => {
    if (change.kind === 'add-node') return [messages.addNode(change.node), '–', `${change.roles.join(', ')} · ${change.address}`];
    // 'missing-row': a node of the cluster was deleted from the node table, which does not remove it
    if (change.kind === 'missing-row') return [messages.missingRow(change.node), change.node, '–', messages.removeInstead];
    // both values are JSON
    const { path, node, was: applied, wanted: requested, applicable } = change;
    const what = `${settingLabel(path, language)}${node === undefined ? '' : ` · ${node}`}`;
    const cells = [what, formatValue(path, applied, language), formatValue(path, requested, language)] as const;
    return applicable ? cells : [...cells, path === 'kubernetes.version' ? messages.upgradeInstead : messages.cannotChange];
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
  if (settings.length === 0) return null;
  const facts = settings.map(({ path, value }) => [settingLabel(path, language), formatValue(path, value, language)] as const);
  return <ClusterOverview title={messages.permanent} facts={facts} />;
}
