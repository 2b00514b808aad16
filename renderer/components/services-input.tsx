import { TagsInput } from '@mantine/core';
import { maxMonitoredServices, serviceName } from '../../shared/operations/monitor-fields.ts';
import { useMessages } from '../locales/language.tsx';
import { operationDialogMessages } from '../locales/operations.ts';

export const areValidServiceNames = (names: readonly string[]): boolean =>
  names.every((name) => serviceName.safeParse(name).success);

interface Props {
  readonly value: string[];
  readonly onChange: (names: string[]) => void;
  readonly label?: string;
  readonly description?: string | undefined;
}

/** The Services whose availability an operation measures. */
export function ServicesInput({ value, onChange, ...texts }: Props) {
  const messages = useMessages(operationDialogMessages);
  return (
    <TagsInput
      label={messages.services}
      description={messages.servicesHint}
      {...texts}
      error={!areValidServiceNames(value) && messages.servicesInvalid}
      maxTags={maxMonitoredServices}
      value={value}
      onChange={onChange}
    />
  );
}
