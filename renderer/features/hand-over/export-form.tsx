import { Button, Checkbox, PasswordInput } from '@mantine/core';
import { useState, type SubmitEvent } from 'react';
import { explainInWindow, problem } from '../../../shared/problems/problem.ts';
import { passphraseFault } from '../../../shared/model/passphrase.ts';
import { useAction } from '../../api/use-action.ts';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Saved } from '../../components/saved.tsx';
import { after } from '../../locales/after.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { saveMade } from '../../components/use-save-export.ts';

/** Exports everything as one zip. Private keys are included on request, and only with a passphrase. */
export function ExportForm({ dir, done: onExported }: { readonly dir: string; readonly done: () => void }) {
  const messages = useWords(after);
  const language = useLanguage();
  const [includeKeys, setIncludeKeys] = useState(false);
  const [passphrase, setPassphrase] = useState('');
  const [confirmation, setConfirmation] = useState('');
  const [path, setPath] = useState<string | undefined>(undefined);
  const exportZip = useAction(async (engine, signal) => {
    const result = await engine['handOver.export'](
      { dir, keys: includeKeys, ...(passphrase === '' ? {} : { passphrase }) },
      signal,
    );
    setPath(result.path);
    setPassphrase('');
    setConfirmation('');
    await saveMade(engine, dir, result.path, signal);
    onExported();
  });
  const needsPassphrase = includeKeys && passphrase === '';
  const isMismatch = passphrase !== confirmation;
  const fault = passphrase === '' ? undefined : passphraseFault(passphrase);
  const handleSubmit = (event: SubmitEvent) => {
    event.preventDefault();
    if (!needsPassphrase && !isMismatch && fault === undefined) exportZip.run();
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
          error={fault && explainInWindow(problem('export.passphrase', { fault }), language).expected}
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
        {path !== undefined && <Saved path={path} />}
        <div>
          <Button
            type="submit"
            variant="default"
            loading={exportZip.busy}
            disabled={needsPassphrase || isMismatch || fault !== undefined}
          >
            {messages.doExport}
          </Button>
        </div>
      </form>
    </Panel>
  );
}
