import { Button } from '@mantine/core';
import { Screen } from '../../components/screen.tsx';
import { EmptyState } from '../../components/states.tsx';
import { runPageMessages } from '../../locales/run.ts';
import { useMessages } from '../../locales/language.tsx';
import { shellMessages } from '../../locales/shell.ts';
import { routeToHash } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { Run } from './run.tsx';

/** The latest run, whether it was started here, in another window, or before a reload. */
export function LatestRunPage() {
  const messages = useMessages(runPageMessages);
  const titles = useMessages(shellMessages).steps;
  const { dir, run } = useCluster((state) => state.summary);
  if (run !== undefined) return <Run key={run.id} dir={dir} run={run.id} />;
  return (
    <Screen title={titles.deploy}>
      <EmptyState title={messages.noRun} lead={messages.noRunLead}>
        <Button component="a" href={routeToHash({ page: 'cluster', dir, step: 'confirm' })}>
          {messages.toConfirm}
        </Button>
      </EmptyState>
    </Screen>
  );
}
