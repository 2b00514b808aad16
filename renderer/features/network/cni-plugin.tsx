import { Select } from '@mantine/core';
import { choiceOf, networkChoices } from '../../../shared/components/chosen.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { networkWords } from '../../locales/network.ts';
import { ComponentFields } from './component-fields.tsx';
import type { DraftEditing } from '../nodes/field-problems.ts';
import { useFixed } from './use-fixed.ts';

/** The choice of the CNI plugin, and its main settings. */
export function CniPlugin({ draft, edit, wrong: errors }: DraftEditing) {
  const messages = useWords(networkWords);
  const language = useLanguage();
  const plugin = choiceOf(networkChoices, draft.podNetwork);
  return (
    <>
      <Select
        label={messages.podNetwork}
        data-field="podNetwork"
        value={plugin.id}
        data={networkChoices.map(({ id, name }) => ({ value: id, label: name[language] }))}
        inputWrapperOrder={['label', 'input', 'description', 'error']}
        onChange={(value) => edit((previous) => ({ ...previous, podNetwork: choiceOf(networkChoices, value ?? undefined).id }))}
        {...useFixed()('podNetwork')}
      />
      <ComponentFields
        component={plugin}
        advanced={false}
        typed={draft.network}
        wrong={errors}
        at="network"
        change={(key, to) => edit((previous) => ({ ...previous, network: { ...previous.network, [key]: to } }))}
      />
    </>
  );
}
