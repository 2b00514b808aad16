import { Checkbox } from '@mantine/core';
import { localPath } from '../../../shared/components/application/local-path/definition.ts';
import { metallb } from '../../../shared/components/application/metallb/definition.ts';
import { nfs } from '../../../shared/components/application/nfs/definition.ts';
import { addOnsIn, applicationsIn, plainAddOns } from '../../../shared/spec/draft/applications.ts';
import { Panel } from '../../components/panel.tsx';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { networkWords } from '../../locales/network.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import type { DraftEditing } from './draft-editing.ts';
import { DraftText } from './draft-text.tsx';

/** The add-ons, each with its one field of the draft. */
const addOns = [
  { choice: localPath, field: 'volumes', words: localPath.fields['path'], usual: localPath.schema.shape.path.parse(undefined) },
  { choice: nfs, field: 'nfsExport', words: nfs.fields['export'], usual: '' },
  { choice: metallb, field: 'addressPool', words: metallb.fields['addresses'], usual: '' },
] as const;

/** What the cluster gets of the add-ons, manifests and charts in the package. They are applied in the order of the package. */
export function Applications({ draft, edit, wrong }: DraftEditing) {
  const words = useWords(networkWords);
  const language = useLanguage();
  const bundle = useCluster((state) => state.bundle);
  const { applications: chosen = [] } = draft;
  const offered = bundle.state === 'open' ? applicationsIn(bundle.manifest) : [];
  const held = bundle.state === 'open' ? addOnsIn(bundle.manifest) : [];
  // one that only an earlier package had can still be taken away
  const all = [...new Set([...offered, ...chosen])];
  const shown = addOns.filter(({ choice, field }) => held.includes(choice.id) || draft[field] !== undefined);
  const plain = plainAddOns.filter(({ id }) => held.includes(id) || draft.addOns?.includes(id));
  if (all.length + shown.length + plain.length === 0) return null;
  const add = (id: string, wanted: boolean) =>
    edit((now) => ({ ...now, addOns: [...(now.addOns ?? []).filter((one) => one !== id), ...(wanted ? [id] : [])] }));
  const choose = (name: string, wanted: boolean) =>
    edit((now) => ({ ...now, applications: all.filter((one) => (one === name ? wanted : now.applications?.includes(one))) }));
  return (
    <Panel title={words.applications}>
      <div className="fields">
        {shown.map(({ choice, field, words: own, usual }) => {
          const value = draft[field];
          const change = (to: string | undefined) => edit((now) => ({ ...now, [field]: to }));
          return (
            <div key={field} className="stack">
              <Checkbox
                label={choice.name[language]}
                checked={value !== undefined}
                // until there is a field, a link to it leads here
                data-field={value === undefined ? field : undefined}
                onChange={({ currentTarget: { checked } }) => change(checked ? '' : undefined)}
              />
              {value !== undefined && own && (
                <DraftText
                  label={own.label[language]}
                  hint={own.hint?.[language] ?? ''}
                  at={field}
                  {...{ value, usual, wrong, change }}
                />
              )}
            </div>
          );
        })}
        {plain.map(({ id, name }) => (
          <Checkbox
            key={id}
            label={name[language]}
            checked={draft.addOns?.includes(id) ?? false}
            onChange={({ currentTarget: { checked } }) => add(id, checked)}
          />
        ))}
        {all.map((name) => (
          <Checkbox
            key={name}
            label={name}
            checked={chosen.includes(name)}
            onChange={({ currentTarget: { checked } }) => choose(name, checked)}
          />
        ))}
      </div>
      <p className="quiet hint">{words.applicationsMean}</p>
    </Panel>
  );
}
