import { Button } from '@mantine/core';
import { useState } from 'react';
import { signatureFinding } from '../../../shared/preflight/signature.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import type { Acceptance } from '../../../shared/spec/draft/draft.ts';
import { useAction } from '../../api/use-action.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { useMessages } from '../../locales/language.tsx';
import { wizardMessages } from '../../locales/wizard.ts';
import { AcceptanceForm } from '../checks/accept-dialog.tsx';

/** Lets the user accept that an operation's bundle has no trusted signature. Renders nothing if that is not among the refusals. */
export function AcceptSignature({
  bundle,
  refusals,
  onAccept,
}: {
  readonly bundle: string;
  readonly refusals: readonly Problem[];
  readonly onAccept: (acceptances: Acceptance[]) => void;
}) {
  const messages = useMessages(wizardMessages);
  // an acceptance holds only for the bundle with this digest
  const [digest, setDigest] = useState<string>();
  const open = useAction(async (engine, signal) => setDigest((await engine['bundles.open']({ path: bundle }, signal)).digest));
  const refusal = refusals.find(({ code }) => code === 'bundle.unsigned' || code === 'bundle.untrusted');
  if (refusal === undefined) return null;
  return (
    <>
      <Button variant="default" onClick={() => open.run()}>
        {messages.openAcceptDialog}
      </Button>
      <ProblemList problems={open.problems} />
      {digest !== undefined && (
        <AcceptanceForm
          group={[signatureFinding(refusal)]}
          manifest={digest}
          onAccept={onAccept}
          close={() => setDigest(undefined)}
        />
      )}
    </>
  );
}
