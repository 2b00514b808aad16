import { Button } from '@mantine/core';
import { useChooseFile } from '../../components/choose-file.tsx';

/** In bytes; no certificate or key is larger. */
const maxFileSize = 65_536;

/** Reads a PEM file, up to the size limit. */
export const readPemFile = (file: File): Promise<string> => file.slice(0, maxFileSize).text();

/** A button that reads a certificate or a key from a file. */
export function PemFileButton({
  label,
  onFile,
  busy,
}: {
  readonly label: string;
  readonly onFile: (file: File) => void;
  readonly busy: boolean;
}) {
  const { choose, input } = useChooseFile({ label, accept: '.pem,.crt,.cer,.key', onFile });
  return (
    <>
      <Button size="xs" variant="default" loading={busy} onClick={choose}>
        {label}
      </Button>
      {input}
    </>
  );
}
