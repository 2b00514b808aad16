import { Checkbox } from '@mantine/core';
import { localPath } from '../../../shared/components/application/local-path/definition.ts';
import { metallb } from '../../../shared/components/application/metallb/definition.ts';
import { nfs } from '../../../shared/components/application/nfs/definition.ts';
import { listBundledAddOns, listBundledApplications, addOnsWithoutSettings } from '../../../shared/spec/draft/applications.ts';
import { Panel } from '../../components/panel.tsx';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { networkMessages } from '../../locales/network.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import type { DraftEditing } from '../nodes/field-problems.ts';
import { DraftText } from './draft-text.tsx';

/** The add-ons with one setting each; `field` is its key in the draft. */
const addOns = [
  {
    choice: localPath,
    field: 'volumes',
    labels: localPath.fields['path'],
    defaultValue: localPath.schema.shape.path.parse(undefined),
  },
  { choice: nfs, field: 'nfsExport', labels: nfs.fields['export'], defaultValue: '' },
  { choice: metallb, field: 'addressPool', labels: metallb.fields['addresses'], defaultValue: '' },
] as const;

/** Selects which of the bundle's add-ons, manifests and charts to install. They are applied in the bundle's order. */
export function Applications({ draft, edit, errors }: DraftEditing) {
  const messages = useMessages(networkMessages);
  const language = useLanguage();
  const bundle = useCluster((state) => state.bundle);
  // applications are the bundle's own manifests and charts
  const { applications: selected = [] } = draft;
  const bundledApplications = bundle.state === 'open' ? listBundledApplications(bundle.manifest) : [];
  const bundledAddOns = bundle.state === 'open' ? listBundledAddOns(bundle.manifest) : [];
  // an application that only a previous bundle had can still be deselected
  const all = [...new Set([...bundledApplications, ...selected])];
  const configurableAddOns = addOns.filter(
    ({ choice, field }) => bundledAddOns.includes(choice.id) || draft[field] !== undefined,
  );
  const simpleAddOns = addOnsWithoutSettings.filter(({ id }) => bundledAddOns.includes(id) || draft.addOns?.includes(id));
  if (all.length + configurableAddOns.length + simpleAddOns.length === 0) return null;
  const toggleAddOn = (id: string, isEnabled: boolean) =>
    edit((previous) => ({
      ...previous,
      addOns: [...(previous.addOns ?? []).filter((one) => one !== id), ...(isEnabled ? [id] : [])],
    }));
  const toggleApplication = (name: string, isEnabled: boolean) =>
    edit((previous) => ({
      ...previous,
      applications: all.filter((one) => (one === name ? isEnabled : previous.applications?.includes(one))),
    }));
  return (
    <Panel title={messages.applications}>
      <div className="fields">
        {configurableAddOns.map(({ choice, field, labels, defaultValue }) => {
          const value = draft[field];
          const change = (to: string | undefined) => edit((previous) => ({ ...previous, [field]: to }));
          return (
            <div key={field} className="stack">
              <Checkbox
                label={choice.name[language]}
                checked={value !== undefined}
                // while the add-on's input is hidden, links to it focus this checkbox
                data-field={value === undefined ? field : undefined}
                onChange={({ currentTarget: { checked } }) => change(checked ? '' : undefined)}
              />
              {value !== undefined && labels && (
                <DraftText
                  label={labels.label[language]}
                  hint={labels.hint?.[language] ?? ''}
                  fieldPath={field}
                  value={value}
                  defaultValue={defaultValue}
                  errors={errors}
                  change={change}
                />
              )}
            </div>
          );
        })}
        {simpleAddOns.map(({ id, name }) => (
          <Checkbox
            key={id}
            label={name[language]}
            checked={draft.addOns?.includes(id) ?? false}
            onChange={({ currentTarget: { checked } }) => toggleAddOn(id, checked)}
          />
        ))}
        {all.map((name) => (
          <Checkbox
            key={name}
            label={name}
            checked={selected.includes(name)}
            onChange={({ currentTarget: { checked } }) => toggleApplication(name, checked)}
          />
        ))}
      </div>
      <p className="quiet hint">{messages.applicationsHint}</p>
    </Panel>
  );
}
