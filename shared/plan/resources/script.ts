import { type Content, deferredName } from '../../model/content.ts';
import { quoted } from '../../model/text/shell-quoting.ts';

// Helpers for rendering a plan's resources as a shell script.

/** The names of a document's deferred values: placeholders, such as keys, that are filled in when the plan runs. */
export const deferredValueNames = (content: Content): string[] =>
  typeof content === 'string' ? [] : content.flatMap((part) => (typeof part === 'string' ? [] : deferredName(part)));

/** Shell commands that print a document, with variables for its deferred values. */
export function printCommands(content: Content): string {
  const parts = typeof content === 'string' ? [content] : content;
  // `late` is the script's function that prints a deferred value, such as a key or a certificate
  const lines = parts.map((part) =>
    typeof part === 'string' ? `printf '%s' ${quoted(part)}` : `late ${quoted(deferredName(part))} ${part.encoding}`,
  );
  return `{\n${lines.join('\n')}\n}`;
}

/** The file name of a blob in a bundle. */
export const blobFile = (digest: string): string => digest.replace(/^sha256:/, '');
