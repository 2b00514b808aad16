import { Button, Checkbox, PasswordInput } from '@mantine/core';
import { useState, type SubmitEvent } from 'react';
import { explainForUi, problem } from '../../../shared/problems/problem.ts';
import { validateExportPassphrase } from '../../../shared/model/passphrase.ts';
import { useAction } from '../../api/use-action.ts';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { SavedPath } from '../../components/saved-path.tsx';
import { handoverMessages } from '../../locales/handover.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { saveExportByPath } from '../../components/use-save-export.ts';
import { localUtcOffset } from '../../locales/format.ts';

/** Exports the cluster's handover files as one zip. Private keys are included on request, and only with a passphrase. */
export function ExportForm({ dir, onExported }: { readonly dir: string; readonly onExported: () => void }) {
  const messages = useMessages(handoverMessages);
  const language = useLanguage();
  const [includeKeys, setIncludeKeys] = useState(false);
  const [passphrase, setPassphrase] = useState('');
  const [confirmation, setConfirmation] = useState('');
  const [path, setPath] = useState<string | undefined>(undefined);
  const exportZip = useAction(async (engine, signal) => {
    const result = await engine['handOver.export'](
      { dir, keys: includeKeys, utcOffset: localUtcOffset(), ...(passphrase === '' ? {} : { passphrase }) },
      signal,
    );
    setPath(result.path);
    setPassphrase('');
    setConfirmation('');
    await saveExportByPath(engine, dir, result.path, signal);
    onExported();
  });
  const needsPassphrase = includeKeys && passphrase === '';
  const isMismatch = passphrase !== confirmation;
  const passphraseError = passphrase === '' ? undefined : validateExportPassphrase(passphrase);
  const handleSubmit = (event: SubmitEvent) => {
    event.preventDefault();
    if (!needsPassphrase && !isMismatch && passphraseError === undefined) exportZip.run();
  };
  return (
    <Panel title={messages.exportTitle}>
      <form className="stack" onSubmit={handleSubmit}>
        <p className="quiet">{messages.exportLead}</p>
        <Checkbox
          label={messages.keys}
          description={messages.keysHint}
          checked={includeKeys}
          onChange={(event) => setIncludeKeys(event.currentTarget.checked)}
        />
        <PasswordInput
          label={messages.passphrase}
          description={needsPassphrase ? messages.needsPassphrase : messages.passphraseLead}
          required={includeKeys}
          autoComplete="new-password"
          value={passphrase}
          error={passphraseError && explainForUi(problem('export.passphrase', { fault: passphraseError }), language).expected}
          onChange={(event) => setPassphrase(event.currentTarget.value)}
        />
        {passphrase !== '' && (
          <PasswordInput
            label={messages.repeat}
            autoComplete="new-password"
            value={confirmation}
            error={confirmation !== '' && isMismatch ? messages.passphrasesDiffer : undefined}
            onChange={(event) => setConfirmation(event.currentTarget.value)}
          />
        )}
        <ProblemList problems={exportZip.problems} />
        {path !== undefined && <SavedPath path={path} />}
        <div>
          <Button
            type="submit"
            variant="default"
            loading={exportZip.busy}
            disabled={needsPassphrase || isMismatch || passphraseError !== undefined}
          >
            {messages.exportButton}
          </Button>
        </div>
      </form>
    </Panel>
  );
}
