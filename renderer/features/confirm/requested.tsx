import type { PendingChange, PermanentSetting } from '../../../shared/cluster/pending.ts';
import { endpointChoices, networkChoices, registryChoices } from '../../../shared/components/chosen.ts';
import type { Language } from '../../../shared/model/language.ts';
import { jsonIn } from '../../../shared/model/text/json.ts';
import { formFields } from '../../../shared/spec/form-fields.ts';
import { ClusterOverview } from '../../components/hand-over-tables.tsx';
import { settingNamed } from '../../components/settings.ts';
import { TablePanel } from '../../components/table-panel.tsx';
import { consoleWords } from '../../locales/console.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { networkWords } from '../../locales/network.ts';

/** The label of a setting in the window; its path if it is typed as YAML. */
function labelOf(path: string, language: Language): string {
  if (path === 'hardening') return networkWords[language].hardening;
  const setting = settingNamed(path, language);
  const isInside = /^(labels|applications)/.test(path);
  return setting === undefined || setting.field === 'more' || isInside ? path : setting.label.join(' › ');
}

const components = { 'endpoint.kind': endpointChoices, 'network.plugin.kind': networkChoices, 'registry.kind': registryChoices };
const longest = 200;

/** A value as its field shows it. */
function valueOf(path: string, json: string | undefined, language: Language): string {
  const words = networkWords[language];
  const value = jsonIn(json ?? '');
  if (path === 'backup.interval') return typeof value === 'string' ? words.everyHours(Number.parseInt(value, 10)) : words.never;
  if (json === undefined || json === '[]') return '–';
  if (typeof value === 'boolean') return consoleWords[language].pending[value ? 'on' : 'off'];
  if (typeof value !== 'string') {
    const text = Array.isArray(value) && value.every((item) => typeof item === 'string') ? value.join(', ') : json;
    return text.length > longest ? `${text.slice(0, longest)}…` : text;
  }
  const choices = Object.entries(components).find(([own]) => own === path)?.[1];
  const name =
    choices?.find(({ id }) => id === value)?.name ?? formFields.find((field) => field.path === path)?.choiceLabels?.[value];
  return name?.[language] ?? value.slice(0, longest);
}

/** What was asked for, as before and after. */
export function RequestedChanges({ changes }: { readonly changes: readonly PendingChange[] }) {
  const words = useWords(consoleWords).pending;
  const language = useLanguage();
  if (changes.length === 0) return null;
  const cellsOf = (change: PendingChange): readonly [what: string, before: string, after: string, refused?: string] => {
    if (change.kind === 'add-node') return [words.addNode(change.node), '–', `${change.roles.join(', ')} · ${change.address}`];
    if (change.kind === 'missing-row') return [words.missingRow(change.node), change.node, '–', words.removeInstead];
    const { path, node, was, wanted, applicable } = change;
    const what = `${labelOf(path, language)}${node === undefined ? '' : ` · ${node}`}`;
    const cells = [what, valueOf(path, was, language), valueOf(path, wanted, language)] as const;
    return applicable ? cells : [...cells, path === 'kubernetes.version' ? words.upgradeInstead : words.cannotChange];
  };
  return (
    <TablePanel
      title={words.requested}
      heads={[words.what, words.before, words.after]}
      rows={changes.map(cellsOf)}
      urgency={(cells) => cells.length}
    >
      {([what, before, after, refused], index) => (
        <tr key={index}>
          <td className="long">{what}</td>
          <td className="long quiet">{before}</td>
          <td className="long">
            <strong>{after}</strong> {refused !== undefined && <span className="chip bad">{refused}</span>}
          </td>
        </tr>
      )}
    </TablePanel>
  );
}

/** Before the first deployment: what cannot be changed after it. */
export function PermanentSettings({ settings }: { readonly settings: readonly PermanentSetting[] }) {
  const words = useWords(consoleWords).pending;
  const language = useLanguage();
  if (settings.length === 0) return null;
  const facts = settings.map(({ path, value }) => [labelOf(path, language), valueOf(path, value, language)] as const);
  return <ClusterOverview title={words.permanent} facts={facts} />;
}
