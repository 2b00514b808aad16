import { purposeOf } from '../../shared/cluster/certificates/purpose.ts';
import { useWords } from '../locales/language.tsx';
import { purposes } from '../locales/purposes.ts';

/** What a certificate is used for, from its name in the workspace, and its path. */
export function Purpose({ name, path = name }: { readonly name: string; readonly path?: string }) {
  const messages = useWords(purposes);
  const purpose = purposeOf(name);
  if (purpose === undefined) return <span className="mono long">{path}</span>;
  return (
    <>
      {messages[purpose]} <small className="mono quiet long">{path}</small>
    </>
  );
}
