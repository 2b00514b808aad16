import { TextInput } from '@mantine/core';
import { BrowseButton, type Wanted } from '../../components/path-picker.tsx';
import { useWords } from '../../locales/language.tsx';
import { shared } from '../../locales/shared.ts';

/** A path on the engine's machine, typed or chosen in a dialog. */
export function PathInput({
  label,
  description,
  value,
  wanted: target,
  choose: mapSelected,
  change,
}: {
  readonly label: string;
  readonly description?: string | undefined;
  readonly value: string;
  readonly wanted: Wanted;
  /** Transforms a path selected in the dialog; a typed path is used as it is. */
  readonly choose?: (path: string) => string;
  readonly change: (path: string) => void;
}) {
  const messages = useWords(shared);
  return (
    <div className="path-field">
      <TextInput label={label} description={description} value={value} onChange={(event) => change(event.currentTarget.value)} />
      <BrowseButton
        title={label}
        wanted={target}
        choose={(path) => change(mapSelected ? mapSelected(path) : path)}
        aria-label={`${label}: ${messages.browse}`}
      />
    </div>
  );
}
