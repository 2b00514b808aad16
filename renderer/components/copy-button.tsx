import { Button } from '@mantine/core';
import { useEffect, useState } from 'react';
import { useMessages } from '../locales/language.tsx';
import { commonMessages } from '../locales/shared.ts';

const confirmationMs = 2000;

/** Copies a text to the clipboard, and confirms it for a moment. */
export function CopyButton({ text, label }: { readonly text: string; readonly label?: string }) {
  const messages = useMessages(commonMessages);
  const [copied, setCopied] = useState(false);
  useEffect(() => {
    if (!copied) return undefined;
    const timer = setTimeout(() => setCopied(false), confirmationMs);
    return () => clearTimeout(timer);
  }, [copied]);
  return (
    <Button
      size="compact-xs"
      variant="default"
      aria-label={label}
      onClick={() => {
        // If the clipboard is not available, the text can still be selected.
        navigator.clipboard.writeText(text).then(
          () => setCopied(true),
          () => setCopied(false),
        );
      }}
    >
      <span aria-live="polite">{copied ? messages.copied : messages.copy}</span>
    </Button>
  );
}

/** Commands to run elsewhere, with a button that copies all of them. */
export const Commands = ({ lines }: { readonly lines: readonly string[] }) => (
  <div className="commands">
    <pre tabIndex={0}>{lines.join('\n')}</pre>
    <CopyButton text={`${lines.join('\n')}\n`} />
  </div>
);
