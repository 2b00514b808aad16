import type { Place } from '../../shared/spec/draft/place.ts';
import { useLanguage, useWords } from '../locales/language.tsx';
import { shell } from '../locales/shell.ts';
import { hashOf } from '../router/route.ts';
import { useCluster } from '../store/use-cluster.tsx';
import type { NameProps } from './remedy-contexts.ts';
import { settingNamed, type Setting, settingsIn } from './settings.ts';

/**
 * Renders a name from a problem's text. A setting becomes a link to its field, with the wizard's label; a node's setting links to
 * that node's field. Any other name is shown in a monospaced font.
 */
export function Named({ name, host }: NameProps) {
  const setting = settingNamed(name, useLanguage());
  return setting === undefined ? <code>{name}</code> : <Link to={setting} node={host} />;
}

/** A link to a field of the draft with its label; for a field without its own label, a link to its step. */
export function FieldLink({ place: { field, node: key } }: { readonly place: Place }) {
  const language = useLanguage();
  const { steps } = useWords(shell);
  const node = useCluster(({ draft }) => draft.nodes.find((one) => one.key === key)?.name);
  const step = key === undefined ? 'network' : 'nodes';
  return <Link to={settingsIn(language)[field] ?? { step, label: [steps[step]] }} node={node} />;
}

function Link({ to: { step, label, field }, node }: { readonly to: Setting; readonly node: string | undefined }) {
  const dir = useCluster(({ summary }) => summary.dir);
  return <a href={hashOf({ page: 'cluster', dir, step, field, ...(step === 'nodes' && { node }) })}>{label.join(' › ')}</a>;
}
