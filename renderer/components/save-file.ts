/** Saves a text as a file through the browser, to a place that the user chooses. */
export const saveText = (name: string, type: string, text: string): void => save(name, `${type};charset=utf-8`, [text]);

const officeMimePrefix = 'application/vnd.openxmlformats-officedocument';
const mimeTypes: Readonly<Record<string, string>> = {
  docx: `${officeMimePrefix}.wordprocessingml.document`,
  xlsx: `${officeMimePrefix}.spreadsheetml.sheet`,
  zip: 'application/zip',
};

/** Saves a file from base64 chunks; the extension determines the MIME type. */
export const saveBytes = (name: string, chunks: readonly string[]): void =>
  save(
    name,
    mimeTypes[name.split('.').at(-1) ?? ''] ?? 'application/octet-stream',
    chunks.map((chunk) => Uint8Array.from(atob(chunk), (character) => character.charCodeAt(0))),
  );

function save(name: string, type: string, content: BlobPart[]): void {
  const url = URL.createObjectURL(new Blob(content, { type }));
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  URL.revokeObjectURL(url);
}
