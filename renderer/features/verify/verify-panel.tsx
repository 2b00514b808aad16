import { Button } from '@mantine/core';
import { useAction } from '../../api/use-action.ts';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { useMessages } from '../../locales/language.tsx';
import { goTo } from '../../router/use-route.tsx';
import { useClusterStore } from '../../store/use-cluster.tsx';
import type { RunExtension } from '../operations/extensions.ts';
import { verifyPanelMessages } from './words.ts';

export const verifyRun: RunExtension = { restart: (engine, input, signal) => engine['runs.verify'](input, signal) };

/** Starts a run of all health checks, which is more thorough than the polled status. */
export function VerifyPanel() {
  const messages = useMessages(verifyPanelMessages);
  const store = useClusterStore();
  const verify = useAction(async (engine, signal) => {
    const { dir } = store.getState().summary;
    await engine['runs.verify']({ dir }, signal);
    await store.getState().refresh();
    goTo({ page: 'cluster', dir, step: 'deploy' });
  });
  return (
    <Panel
      title={messages.title}
      headerExtra={
        <Button size="xs" variant="default" loading={verify.busy} onClick={() => verify.run()}>
          {messages.start}
        </Button>
      }
    >
      <p className="quiet">{messages.lead}</p>
      <ProblemList problems={verify.problems} />
    </Panel>
  );
}
