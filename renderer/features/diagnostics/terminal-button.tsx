import { Button, Modal } from '@mantine/core';
import { useState } from 'react';
import { useAction } from '../../api/use-action.ts';
import { useCall } from '../../api/use-call.ts';
import { Commands } from '../../components/copy-button.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Prose } from '../../components/prose.tsx';
import { QueryResult } from '../../components/states.tsx';
import { useSaveExport } from '../../components/use-save-export.ts';
import { useMessages } from '../../locales/language.tsx';
import { commonMessages } from '../../locales/shared.ts';
import { useNotForAdopted } from '../../store/use-availability.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { OwnKubeconfigDialog } from '../access/kubeconfig-dialog.tsx';
import { accessMessages } from '../access/words.ts';
import { diagnosticsMessages } from './words.ts';

/** A button and dialog with a command for the user's terminal: ssh to `node`, or else kubectl with the cluster's kubeconfig. */
export function TerminalButton({ node }: { readonly node?: string }) {
  const messages = useMessages(diagnosticsMessages).terminal;
  const [opened, setOpened] = useState(false);
  const [isIssuing, setIssuing] = useState(false);
  const close = () => setOpened(false);
  const issue = () => {
    close();
    setIssuing(true);
  };
  const notForAdopted = useNotForAdopted();
  return (
    <>
      <Button size="xs" variant="default" {...notForAdopted} onClick={() => setOpened(true)}>
        {node === undefined ? messages.kubectl : messages.node}
      </Button>
      <Modal
        opened={opened}
        onClose={close}
        title={node === undefined ? messages.kubectlTitle : messages.nodeTitle(node)}
        size="lg"
      >
        <Terminal node={node} close={close} onIssue={issue} />
      </Modal>
      {isIssuing && <OwnKubeconfigDialog close={() => setIssuing(false)} />}
    </>
  );
}

function Terminal({
  node,
  close,
  onIssue,
}: {
  readonly node: string | undefined;
  readonly close: () => void;
  readonly onIssue: () => void;
}) {
  const messages = useMessages(diagnosticsMessages).terminal;
  const common = useMessages(commonMessages);
  const { dir, practice: isSimulated } = useCluster(({ summary }) => summary);
  const target = { dir, ...(node !== undefined && { node }) };
  const [query, refetch] = useCall(node ?? '', (engine, signal) => engine['terminal.command'](target, signal));
  const [hasFailed, setHasFailed] = useState(false);
  const open = useAction(async (engine, signal) => {
    if ((await engine['terminal.open'](target, signal)).opened) close();
    else setHasFailed(true);
  });
  const save = useSaveExport();
  const { openOwn } = useMessages(accessMessages).users;
  return (
    <QueryResult query={query} onRetry={refetch}>
      {({ command, canOpen }) => (
        <div className="stack terminal">
          {command === undefined ? (
            <p>
              <Prose text={messages.noKubeconfig} />
            </p>
          ) : (
            <>
              <p>{node === undefined ? messages.kubectlLead : messages.nodeLead}</p>
              <p className="quiet">{isSimulated ? messages.simulated : messages.where}</p>
              <Commands lines={[command]} />
            </>
          )}
          {hasFailed && <p className="banner warn">{messages.notOpened}</p>}
          <ProblemList problems={[...open.problems, ...save.problems]} />
          <div className="dialog-actions">
            <Button variant="default" onClick={close}>
              {common.close}
            </Button>
            {node === undefined && (
              <Button variant={canOpen ? 'default' : 'filled'} onClick={onIssue}>
                {openOwn}
              </Button>
            )}
            {node === undefined && command !== undefined && (
              <Button variant="default" loading={save.busy} onClick={() => save.run('admin.conf')}>
                {messages.download}
              </Button>
            )}
            {canOpen && (
              <Button loading={open.busy} onClick={() => open.run()}>
                {messages.open}
              </Button>
            )}
          </div>
        </div>
      )}
    </QueryResult>
  );
}
