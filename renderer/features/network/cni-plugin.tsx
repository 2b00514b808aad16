import { Select } from '@mantine/core';
import { choiceOf, networkChoices } from '../../../shared/components/chosen.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { networkWords } from '../../locales/network.ts';
import { ComponentFields } from './component-fields.tsx';
import type { DraftEditing } from './draft-editing.ts';
import { useFixed } from './use-fixed.ts';

/** The choice of the CNI plugin, and its main settings. */
export function CniPlugin({ draft, edit, wrong }: DraftEditing) {
  const words = useWords(networkWords);
  const language = useLanguage();
  const plugin = choiceOf(networkChoices, draft.podNetwork);
  return (
    <>
      <Select
        label={words.podNetwork}
        data-field="podNetwork"
        value={plugin.id}
        data={networkChoices.map(({ id, name }) => ({ value: id, label: name[language] }))}
        inputWrapperOrder={['label', 'input', 'description', 'error']}
        onChange={(value) => edit((held) => ({ ...held, podNetwork: choiceOf(networkChoices, value ?? undefined).id }))}
        {...useFixed()('podNetwork')}
      />
      <ComponentFields
        component={plugin}
        advanced={false}
        typed={draft.network}
        wrong={wrong}
        at="network"
        change={(key, to) => edit((held) => ({ ...held, network: { ...held.network, [key]: to } }))}
      />
    </>
  );
}
