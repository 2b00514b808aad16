import { Button, Checkbox, Modal } from '@mantine/core';
import { useState } from 'react';
import type { BundleManifest } from '../../../shared/model/bundle.ts';
import { isPracticeBundle } from '../../../shared/bundle/practice/practice.ts';
import { useAction } from '../../api/use-action.ts';
import { useCall } from '../../api/use-call.ts';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Answer } from '../../components/states.tsx';
import { TrustedKeys } from '../../components/trusted-keys.tsx';
import { useWords } from '../../locales/language.tsx';
import { shared } from '../../locales/shared.ts';
import { trust } from '../../locales/trust.ts';
import { useCluster } from '../../store/use-cluster.tsx';

/**
 * The keys that signed a bundle, and whether they are trusted. A key is only trusted after the operator has confirmed that it was
 * compared.
 */
export function Signature({ path, manifest }: { readonly path: string; readonly manifest: BundleManifest }) {
  const practice = useCluster(({ summary }) => summary.practice);
  const words = useWords(trust);
  const common = useWords(shared);
  const [signers, again] = useCall(`signers ${path}`, (engine, signal) => engine['bundles.signers']({ path }, signal));
  const askSignature = useCluster((state) => state.askSignature);
  const changed = useAction(() => {
    again();
    return askSignature();
  });
  const [managing, setManaging] = useState(false);
  const isPractice = practice && isPracticeBundle(manifest);
  return (
    <Panel
      title={words.signature}
      aside={
        isPractice ? undefined : (
          <Button variant="default" size="compact-sm" onClick={() => setManaging(true)}>
            {words.manage}
          </Button>
        )
      }
    >
      {isPractice ? (
        <p className="quiet">{words.practice}</p>
      ) : (
        <Answer of={signers} again={again}>
          {(known) =>
            known.length === 0 ? (
              <div className="stack">
                <strong>{words.unsigned}</strong>
                <p className="banner warn">{words.unsignedLead}</p>
              </div>
            ) : (
              <div className="stack">
                {known.map(({ key, trusted }) => (
                  <Signer key={key} signer={key} trusted={trusted} changed={() => changed.run()} />
                ))}
                {known.some(({ trusted }) => trusted) ? (
                  <p className="quiet">{words.trustedLead}</p>
                ) : (
                  <p className="banner warn">{words.untrustedLead}</p>
                )}
              </div>
            )
          }
        </Answer>
      )}
      <ProblemList problems={changed.problems} />
      <Modal opened={managing} onClose={() => setManaging(false)} size="lg" withCloseButton={false} title={words.keys}>
        <TrustedKeys changed={() => changed.run()} />
        <div className="dialog-actions">
          <Button variant="default" data-autofocus onClick={() => setManaging(false)}>
            {common.close}
          </Button>
        </div>
      </Modal>
    </Panel>
  );
}

interface Signed {
  readonly signer: string;
  readonly trusted: boolean;
  readonly changed: () => void;
}

function Signer({ signer, trusted, changed }: Signed) {
  const words = useWords(trust);
  const [asking, setAsking] = useState(false);
  return (
    <div className="signer">
      <span className="mono long">{signer}</span>
      <span className={trusted ? 'chip ok' : 'chip warn'}>{trusted ? words.trusted : words.untrusted}</span>
      {!trusted && (
        <Button variant="default" size="compact-sm" onClick={() => setAsking(true)}>
          {words.trust}
        </Button>
      )}
      {asking && <TrustKey signer={signer} close={() => setAsking(false)} trusted={changed} />}
    </div>
  );
}

/** The key to compare, and the consequences of trusting it. */
function TrustKey({
  signer,
  close,
  trusted,
}: Pick<Signed, 'signer'> & { readonly close: () => void; readonly trusted: () => void }) {
  const words = useWords(trust);
  const common = useWords(shared);
  const [compared, setCompared] = useState(false);
  const take = useAction(async (engine, signal) => {
    await engine['keys.trustKey']({ key: signer }, signal);
    close();
    trusted();
  });
  return (
    <Modal opened onClose={close} withCloseButton={false} size="lg" title={words.trustTitle}>
      <div className="stack">
        <p>{words.trustTitleLead}</p>
        <p className="mono long compared">{signer}</p>
        <Checkbox label={words.compared} checked={compared} onChange={({ currentTarget: { checked } }) => setCompared(checked)} />
        <ProblemList problems={take.problems} />
      </div>
      <div className="dialog-actions">
        <Button variant="default" data-autofocus onClick={close}>
          {common.cancel}
        </Button>
        <Button disabled={!compared} loading={take.busy} onClick={() => take.run()}>
          {words.trustNow}
        </Button>
      </div>
    </Modal>
  );
}
