import { Radio } from '@mantine/core';
import { useRef } from 'react';
import { endpointChoices, findChoice } from '../../../shared/components/chosen.ts';
import { defaultEndpointAddress } from '../../../shared/spec/draft/document.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { networkMessages } from '../../locales/network.ts';
import type { DraftEditing } from '../nodes/field-problems.ts';
import { useImmutableFieldProps } from './use-immutable-field.ts';

/** The kinds of endpoint, each with a line on when to choose it. */
export function EndpointKind({ draft: { endpoint }, edit }: Pick<DraftEditing, 'draft' | 'edit'>) {
  const messages = useMessages(networkMessages);
  const language = useLanguage();
  const { labelProps } = useImmutableFieldProps()('endpoint.kind');
  // A kind with a default address takes a DNS name instead of a VIP. Each input is restored on switching back.
  const typedAddresses = useRef(new Map<string, string>());
  const choose = (value: string) => {
    const { id: kind } = findChoice(endpointChoices, value);
    typedAddresses.current.set(defaultEndpointAddress(endpoint.kind), endpoint.address);
    const address = typedAddresses.current.get(defaultEndpointAddress(kind)) ?? '';
    edit((previous) => ({ ...previous, endpoint: { ...previous.endpoint, kind, address } }));
  };
  return (
    <Radio.Group label={messages.endpointKind} {...(labelProps && { labelProps })} value={endpoint.kind} onChange={choose}>
      <div className="endpoint-kinds" data-field="endpoint.kind">
        {endpointChoices
          .toSorted((a, b) => Number(b.isDefault === true) - Number(a.isDefault === true))
          .map(({ id, name, summary }) => (
            <Radio key={id} value={id} label={name[language]} description={summary[language]} />
          ))}
      </div>
    </Radio.Group>
  );
}
