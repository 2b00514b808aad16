import { findCertificatePurpose } from '../../shared/cluster/certificates/purpose.ts';
import { useMessages } from '../locales/language.tsx';
import { purposeMessages } from '../locales/purposes.ts';

/** What a certificate is used for, from its name in the workspace, and its path. */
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
