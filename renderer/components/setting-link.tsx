import type { FieldLocation } from '../../shared/spec/draft/field-location.ts';
import { useLanguage, useMessages } from '../locales/language.tsx';
import { shellMessages } from '../locales/shell.ts';
import { routeToHash } from '../router/route.ts';
import { useCluster } from '../store/use-cluster.tsx';
import type { SettingLinkProps } from './remedy-contexts.ts';
import { findSetting, type Setting, listSettings } from './settings.ts';

/**
 * Renders a name from a problem's text. A setting becomes a link to its field, with the wizard's label; a node's setting links to
 * that node's field. Any other name is shown in a monospaced font.
 */
export function SettingOrCode({ name, host }: SettingLinkProps) {
  const setting = findSetting(name, useLanguage());
  return setting === undefined ? <code>{name}</code> : <Link to={setting} node={host} />;
}

/** A link to a field of the draft with its label; for a field without its own label, a link to its step. */
export function FieldLink({ place: { field, node: key } }: { readonly place: FieldLocation }) {
  const language = useLanguage();
  const { steps } = useMessages(shellMessages);
  const node = useCluster(({ draft }) => draft.nodes.find((one) => one.key === key)?.name);
  const step = key === undefined ? 'network' : 'nodes';
  return <Link to={listSettings(language)[field] ?? { step, label: [steps[step]] }} node={node} />;
}

function Link({ to: { step, label, field }, node }: { readonly to: Setting; readonly node: string | undefined }) {
  const dir = useCluster(({ summary }) => summary.dir);
  return <a href={routeToHash({ page: 'cluster', dir, step, field, ...(step === 'nodes' && { node }) })}>{label.join(' › ')}</a>;
}
