import { TagsInput } from '@mantine/core';
import { mostServices, serviceName } from '../../shared/operations/monitor-fields.ts';
import { useWords } from '../locales/language.tsx';
import { operationWords } from '../locales/operations.ts';

export const areServices = (names: readonly string[]): boolean => names.every((name) => serviceName.safeParse(name).success);

/** The Services whose availability an operation measures. */
export function ServicesInput({ value, onChange }: { readonly value: string[]; readonly onChange: (names: string[]) => void }) {
  const messages = useWords(operationWords);
  return (
    <TagsInput
      label={messages.services}
      description={messages.servicesHint}
      error={!areServices(value) && messages.servicesInvalid}
      maxTags={mostServices}
      value={value}
      onChange={onChange}
    />
  );
}
