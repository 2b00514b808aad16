import { useRef, type ReactElement } from 'react';

/**
 * Lets the user choose a local file. `choose` opens the operating system's dialog; the invisible `input` has to be rendered
 * beside the button. The same file can be chosen again.
 */
export function useChooseFile({
  label,
  accept,
  onFile,
}: {
  readonly label: string;
  /** File extensions with their dots, separated by commas. */
  readonly accept: string;
  readonly onFile: (file: File) => void;
}): { readonly choose: () => void; readonly input: ReactElement } {
  const inputRef = useRef<HTMLInputElement>(null);
  return {
    choose: () => inputRef.current?.click(),
    input: (
      <input
        ref={inputRef}
        type="file"
        className="unseen"
        tabIndex={-1}
        aria-label={label}
        accept={accept}
        onChange={(event) => {
          const [file] = event.currentTarget.files ?? [];
          if (file) onFile(file);
          event.currentTarget.value = '';
        }}
      />
    ),
  };
}
