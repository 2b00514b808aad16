import { TagsInput } from '@mantine/core';
import { mostServices, serviceName } from '../../shared/operations/monitor-fields.ts';
import { useWords } from '../locales/language.tsx';
import { operationWords } from '../locales/operations.ts';

export const areServices = (names: readonly string[]): boolean => names.every((name) => serviceName.safeParse(name).success);

/** The Services whose availability an operation measures. */
export function ServicesInput({ value, onChange }: { readonly value: string[]; readonly onChange: (names: string[]) => void }) {
  const words = useWords(operationWords);
  return (
    <TagsInput
      label={words.services}
      description={words.servicesHint}
      error={!areServices(value) && words.servicesWrong}
      maxTags={mostServices}
      value={value}
      onChange={onChange}
    />
  );
}
