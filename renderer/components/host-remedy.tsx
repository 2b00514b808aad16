import { Button, Checkbox, Modal } from '@mantine/core';
import { useState } from 'react';
import { useAction } from '../api/use-action.ts';
import type { Problem } from '../../shared/problems/problem.ts';
import { useWords } from '../locales/language.tsx';
import { shared } from '../locales/shared.ts';
import { hashOf } from '../router/route.ts';
import type { ChangedKey } from '../store/cluster.ts';
import { useClusterStore } from '../store/use-cluster.tsx';
import { ProblemList } from './problem-card.tsx';
import { Prose } from './prose.tsx';
import { PracticeRepair } from './practice-hosts.tsx';

const logins: ReadonlySet<string> = new Set([
  'ssh.login-refused',
  'ssh.login-cut-off',
  'ssh.credential-refused',
  'ssh.password-expired',
  'ssh.method-not-offered',
  'root.refused',
]);

/** Actions on the card of a host that was not reached, the same on every screen; nothing for other problems. */
export const HostRemedy = (props: Props) => (
  <>
    <Remedy {...props} />
    <PracticeRepair node={props.problem.host} repaired={props.mended} />
  </>
);

interface Props {
  readonly problem: Problem;
  readonly mended: () => void;
}

function Remedy({ problem, mended }: Props) {
  const words = useWords(shared);
  const { dir } = useClusterStore().getState().summary;
  const changed = changedKey(problem);
  if (changed !== undefined) return <CompareKeys changed={changed} accepted={mended} />;
  if (!logins.has(problem.code)) return null;
  return (
    <Button
      size="xs"
      variant="default"
      component="a"
      href={hashOf({ page: 'cluster', dir, step: 'nodes', field: 'access.auth', node: problem.host })}
    >
      {words.changeLogin}
    </Button>
  );
}

/** The known host key and the present one, if the problem is that they differ. */
function changedKey({ code, host, params }: Problem): (ChangedKey & { readonly pinned: string }) | undefined {
  const { address, port, pinned, found } = params;
  if (code !== 'ssh.host-key-changed' || host === undefined) return undefined;
  if (typeof address !== 'string' || typeof port !== 'number') return undefined;
  return typeof pinned === 'string' && typeof found === 'string' ? { host, address, port, pinned, found } : undefined;
}

/** Shows both fingerprints. The new key is only trusted after the operator has confirmed that the host itself shows it. */
function CompareKeys({
  changed,
  accepted,
}: {
  readonly changed: NonNullable<ReturnType<typeof changedKey>>;
  readonly accepted: () => void;
}) {
  const words = useWords(shared);
  const store = useClusterStore();
  const [opened, open] = useState(false);
  const [compared, setCompared] = useState(false);
  const accept = useAction(async () => {
    await store.getState().acceptKey(changed);
    open(false);
    accepted();
  });
  const close = () => {
    // a run or survey continues with an answer that was already given
    if (accept.busy) return;
    open(false);
    setCompared(false);
  };
  return (
    <>
      <Button size="xs" variant="default" onClick={() => open(true)}>
        {words.compareKeys}
      </Button>
      <Modal opened={opened} onClose={close} withCloseButton={false} size="lg" title={words.keyChanged(changed.host)}>
        <p>
          <Prose text={words.keyChangedLead} />
        </p>
        <dl className="keys">
          <dt>{words.keyBefore}</dt>
          <dd className="mono">{changed.pinned}</dd>
          <dt>{words.keyNow}</dt>
          <dd className="mono">{changed.found}</dd>
        </dl>
        <Checkbox
          label={words.keyCompared}
          checked={compared}
          onChange={({ currentTarget: { checked } }) => setCompared(checked)}
        />
        <ProblemList problems={accept.problems} />
        <div className="dialog-actions">
          <Button variant="default" data-autofocus disabled={accept.busy} onClick={close}>
            {words.cancel}
          </Button>
          <Button color="red" disabled={!compared} loading={accept.busy} onClick={() => accept.run()}>
            {words.acceptKey}
          </Button>
        </div>
      </Modal>
    </>
  );
}
