import { Button, Checkbox, Modal } from '@mantine/core';
import { useState } from 'react';
import type { BundleManifest } from '../../../shared/model/bundle.ts';
import { isPracticeBundle } from '../../../shared/bundle/practice/practice.ts';
import { useAction } from '../../api/use-action.ts';
import { useCall } from '../../api/use-call.ts';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { QueryResult } from '../../components/states.tsx';
import { TrustedKeys } from '../../components/trusted-keys.tsx';
import { useMessages } from '../../locales/language.tsx';
import { commonMessages } from '../../locales/shared.ts';
import { trustMessages } from '../../locales/trust.ts';
import { useCluster } from '../../store/use-cluster.tsx';

/**
 * The keys that signed a bundle, and whether they are trusted. To trust a key, the user must confirm having compared it with
 * the publisher's.
 */
export function Signature({ path, manifest }: { readonly path: string; readonly manifest: BundleManifest }) {
  const isSimulatedCluster = useCluster(({ summary }) => summary.practice);
  const messages = useMessages(trustMessages);
  const common = useMessages(commonMessages);
  const [signers, refetch] = useCall(`signers ${path}`, (engine, signal) => engine['bundles.signers']({ path }, signal));
  const recheckSignature = useCluster((state) => state.recheckSignature);
  const onChanged = useAction(() => {
    refetch();
    return recheckSignature();
  });
  const [managing, setManaging] = useState(false);
  const isSimulatedBundle = isSimulatedCluster && isPracticeBundle(manifest);
  return (
    <Panel
      title={messages.signature}
      headerExtra={
        isSimulatedBundle ? undefined : (
          <Button variant="default" size="compact-sm" onClick={() => setManaging(true)}>
            {messages.manage}
          </Button>
        )
      }
    >
      {isSimulatedBundle ? (
        <p className="quiet">{messages.practice}</p>
      ) : (
        <QueryResult query={signers} onRetry={refetch}>
          {(keys) =>
            keys.length === 0 ? (
              <div className="stack">
                <strong>{messages.unsigned}</strong>
                <p className="banner warn">{messages.unsignedLead}</p>
              </div>
            ) : (
              <div className="stack">
                {keys.map(({ key, trusted }) => (
                  <Signer key={key} signer={key} trusted={trusted} onChanged={() => onChanged.run()} />
                ))}
                {keys.some(({ trusted }) => trusted) ? (
                  <p className="quiet">{messages.trustedLead}</p>
                ) : (
                  <p className="banner warn">{messages.untrustedLead}</p>
                )}
              </div>
            )
          }
        </QueryResult>
      )}
      <ProblemList problems={onChanged.problems} />
      <Modal opened={managing} onClose={() => setManaging(false)} size="lg" withCloseButton={false} title={messages.keys}>
        <TrustedKeys onChanged={() => onChanged.run()} />
        <div className="dialog-actions">
          <Button variant="default" data-autofocus onClick={() => setManaging(false)}>
            {common.close}
          </Button>
        </div>
      </Modal>
    </Panel>
  );
}

interface SignerProps {
  readonly signer: string;
  readonly trusted: boolean;
  readonly onChanged: () => void;
}

function Signer({ signer, trusted, onChanged }: SignerProps) {
  const messages = useMessages(trustMessages);
  const [isConfirming, setConfirming] = useState(false);
  return (
    <div className="signer">
      <span className="mono long">{signer}</span>
      <span className={trusted ? 'chip ok' : 'chip warn'}>{trusted ? messages.trusted : messages.untrusted}</span>
      {!trusted && (
        <Button variant="default" size="compact-sm" onClick={() => setConfirming(true)}>
          {messages.trust}
        </Button>
      )}
      {isConfirming && <TrustKey signer={signer} close={() => setConfirming(false)} onTrusted={onChanged} />}
    </div>
  );
}

/** A dialog that asks the user to verify a signing key before trusting it. */
function TrustKey({
  signer,
  close,
  onTrusted,
}: Pick<SignerProps, 'signer'> & { readonly close: () => void; readonly onTrusted: () => void }) {
  const messages = useMessages(trustMessages);
  const common = useMessages(commonMessages);
  const [compared, setCompared] = useState(false);
  const trustKey = useAction(async (engine, signal) => {
    await engine['keys.trustKey']({ key: signer }, signal);
    close();
    onTrusted();
  });
  return (
    <Modal opened onClose={close} withCloseButton={false} size="lg" title={messages.trustTitle}>
      <div className="stack">
        <p>{messages.trustTitleLead}</p>
        <p className="mono long compared">{signer}</p>
        <Checkbox
          label={messages.compared}
          checked={compared}
          onChange={({ currentTarget: { checked } }) => setCompared(checked)}
        />
        <ProblemList problems={trustKey.problems} />
      </div>
      <div className="dialog-actions">
        <Button variant="default" data-autofocus onClick={close}>
          {common.cancel}
        </Button>
        <Button disabled={!compared} loading={trustKey.busy} onClick={() => trustKey.run()}>
          {messages.trustNow}
        </Button>
      </div>
    </Modal>
  );
}
