import { Button } from '@mantine/core';
import type { Output } from '../../../shared/contract/engine-api.ts';
import { Commands, CopyButton } from '../../components/copy-button.tsx';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { useSaveExport } from '../../components/use-save-export.ts';
import { handoverMessages } from '../../locales/handover.ts';
import { useMessages } from '../../locales/language.tsx';

/** The administrator's kubeconfig in the exports. */
const kubeconfig = 'admin.conf';
const commands = ['cluster-info', 'get nodes', 'get pods --all-namespaces'].map(
  (args) => `kubectl --kubeconfig ${kubeconfig} ${args}`,
);

/** How to connect to the new cluster: its endpoint, the kubeconfig, and first commands. */
export function ConnectNow({ endpoint, files }: Pick<Output<'handOver.summary'>, 'endpoint' | 'files'>) {
  const messages = useMessages(handoverMessages);
  const save = useSaveExport();
  const hasKubeconfig = files.some(({ path }) => path === kubeconfig);
  return (
    <Panel title={messages.connect}>
      <div className="stack">
        <p>
          {messages.endpoint} <code>{endpoint}</code> <CopyButton text={endpoint} label={messages.copyEndpoint} />
        </p>
        {hasKubeconfig && (
          <>
            <div>
              <Button loading={save.busy} onClick={() => save.run(kubeconfig)}>
                {messages.downloadKubeconfig}
              </Button>
            </div>
            <p className="quiet">{messages.kubeconfigLead}</p>
            <ProblemList problems={save.problems} />
            <Commands lines={commands} />
          </>
        )}
      </div>
    </Panel>
  );
}
