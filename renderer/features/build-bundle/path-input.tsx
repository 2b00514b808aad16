import { TextInput } from '@mantine/core';
import { BrowseButton, type PickerTarget } from '../../components/path-picker.tsx';
import { useMessages } from '../../locales/language.tsx';
import { commonMessages } from '../../locales/shared.ts';

/** A path on the engine's machine, typed or chosen in a dialog. */
export function PathInput({
  label,
  description,
  value,
  target,
  mapSelected,
  change,
}: {
  readonly label: string;
  readonly description?: string | undefined;
  readonly value: string;
  readonly target: PickerTarget;
  /** Transforms a path selected in the dialog; a typed path is used as it is. */
  readonly mapSelected?: (path: string) => string;
  readonly change: (path: string) => void;
}) {
  const messages = useMessages(commonMessages);
  return (
    <div className="path-field">
      <TextInput label={label} description={description} value={value} onChange={(event) => change(event.currentTarget.value)} />
      <BrowseButton
        title={label}
        target={target}
        onSelect={(path) => change(mapSelected ? mapSelected(path) : path)}
        aria-label={`${label}: ${messages.browse}`}
      />
    </div>
  );
}
