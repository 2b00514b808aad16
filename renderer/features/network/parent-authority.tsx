import { Checkbox } from '@mantine/core';
import type { Draft } from '../../../shared/spec/draft/draft.ts';
import { parentSecrets } from '../../../shared/spec/draft/secret-names.ts';
import { useAction } from '../../api/use-action.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { useWords } from '../../locales/language.tsx';
import { networkWords } from '../../locales/network.ts';
import { useClusterStore } from '../../store/use-cluster.tsx';
import { SecretInput } from '../nodes/secret-input.tsx';
import { CertificateText } from './certificate-text.tsx';
import type { DraftEditing } from '../nodes/field-problems.ts';
import { FromFile, pemIn } from './from-file.tsx';
import { useKeptSecrets } from '../../store/use-kept-secrets.ts';

/**
 * The company's CA, which signs the cluster's CAs: the certificate is part of the draft, the key goes directly into the vault.
 */
export function ParentAuthority({ draft, edit, wrong: errors }: DraftEditing) {
  const messages = useWords(networkWords);
  const { dir } = useClusterStore().getState().summary;
  const { parent } = draft;
  const [storedSecrets, refetch] = useKeptSecrets();
  const setParent = (to: Draft['parent']) => edit((previous) => ({ ...previous, parent: to }));
  const [key] = parentSecrets(draft);
  const certificateFile = useAction(async (_engine, _signal, file: File) => {
    const certificate = await pemIn(file);
    edit((previous) => ({ ...previous, parent: previous.parent && { ...previous.parent, certificate } }));
  });
  const keyFile = useAction(async (engine, signal, file: File) => {
    if (key === undefined) return;
    await engine['secrets.set']({ dir, name: key.name, value: await pemIn(file) }, signal);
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
            wrong={errors}
            at="parent"
            change={(certificate) => setParent({ ...parent, certificate })}
          />
          {parentSecrets(draft).map((secret) => (
            <SecretInput key={secret.name} secret={secret} kept={storedSecrets?.has(secret.name) ?? false} onKept={refetch} />
          ))}
          <div className="row-of">
            <FromFile label={messages.certificateFile} take={certificateFile.run} busy={certificateFile.busy} />
            <FromFile label={messages.keyFile} take={keyFile.run} busy={keyFile.busy} />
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
