import { findCertificatePurpose } from '../../shared/cluster/certificates/purpose.ts';
import { useMessages } from '../locales/language.tsx';
import { purposeMessages } from '../locales/purposes.ts';

/** Shows a certificate's purpose, followed by its path. The purpose is derived from its name in the workspace. */
export function CertificatePurpose({ name, path = name }: { readonly name: string; readonly path?: string }) {
  const messages = useMessages(purposeMessages);
  const purpose = findCertificatePurpose(name);
  if (purpose === undefined) return <span className="mono long">{path}</span>;
  return (
    <>
      {messages[purpose]} <small className="mono quiet long">{path}</small>
    </>
  );
}
