import { Checkbox } from '@mantine/core';
import type { Draft } from '../../../shared/spec/draft/draft.ts';
import { parentCaSecrets } from '../../../shared/spec/draft/secret-names.ts';
import { useAction } from '../../api/use-action.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { useMessages } from '../../locales/language.tsx';
import { networkMessages } from '../../locales/network.ts';
import { useClusterStore } from '../../store/use-cluster.tsx';
import { SecretInput } from '../nodes/secret-input.tsx';
import { CertificateText } from './certificate-text.tsx';
import type { DraftEditing } from '../nodes/field-problems.ts';
import { PemFileButton, readPemFile } from './pem-file-button.tsx';
import { useStoredSecrets } from '../../store/use-stored-secrets.ts';

/**
 * The company's CA, which signs the cluster's CAs: the certificate is part of the draft, the key goes directly into the vault.
 */
export function ParentAuthority({ draft, edit, errors }: DraftEditing) {
  const messages = useMessages(networkMessages);
  const { dir } = useClusterStore().getState().summary;
  const { parent } = draft;
  const [storedSecrets, refetch] = useStoredSecrets();
  const setParent = (to: Draft['parent']) => edit((previous) => ({ ...previous, parent: to }));
  const [key] = parentCaSecrets(draft);
  const certificateFile = useAction(async (_engine, _signal, file: File) => {
    const certificate = await readPemFile(file);
    edit((previous) => ({ ...previous, parent: previous.parent && { ...previous.parent, certificate } }));
  });
  const keyFile = useAction(async (engine, signal, file: File) => {
    if (key === undefined) return;
    await engine['secrets.set']({ dir, name: key.name, value: await readPemFile(file) }, signal);
    refetch();
  });
  return (
    <section className="stack parent">
      <Checkbox
        label={messages.parent}
        data-field="parent"
        description={messages.parentHint}
        checked={parent !== undefined}
        onChange={({ currentTarget: { checked } }) => setParent(checked ? { certificate: '', passphrase: false } : undefined)}
      />
      {parent !== undefined && (
        <div className="stack inside-of">
          <CertificateText
            label={messages.parentCertificate}
            value={parent.certificate}
            errors={errors}
            fieldPath="parent"
            change={(certificate) => setParent({ ...parent, certificate })}
          />
          {parentCaSecrets(draft).map((secret) => (
            <SecretInput
              key={secret.name}
              secret={secret}
              isStored={storedSecrets?.has(secret.name) ?? false}
              onSaved={refetch}
            />
          ))}
          <div className="row-of">
            <PemFileButton label={messages.certificateFile} onFile={certificateFile.run} busy={certificateFile.busy} />
            <PemFileButton label={messages.keyFile} onFile={keyFile.run} busy={keyFile.busy} />
            <Checkbox
              label={messages.keyHasPassphrase}
              checked={parent.passphrase}
              onChange={({ currentTarget: { checked } }) => setParent({ ...parent, passphrase: checked })}
            />
          </div>
          {key !== undefined && storedSecrets?.has(key.name) === false && (
            <p className="quiet" role="status">
              {messages.parentKeyMissing}
            </p>
          )}
          <ProblemList problems={[...certificateFile.problems, ...keyFile.problems]} />
        </div>
      )}
    </section>
  );
}
