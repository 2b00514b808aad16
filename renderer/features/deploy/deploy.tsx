import { Button } from '@mantine/core';
import { Screen } from '../../components/screen.tsx';
import { Blank } from '../../components/states.tsx';
import { deploy } from '../../locales/deploy.ts';
import { useWords } from '../../locales/language.tsx';
import { shell } from '../../locales/shell.ts';
import { hashOf } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { Run } from './run.tsx';

/** The latest run, whether it was started here, in another window, or before a reload. */
export function Deploy() {
  const messages = useWords(deploy);
  const titles = useWords(shell).steps;
  const { dir, run } = useCluster((state) => state.summary);
  if (run !== undefined) return <Run key={run.id} dir={dir} run={run.id} />;
  return (
    <Screen title={titles.deploy}>
      <Blank title={messages.noRun} lead={messages.noRunLead}>
        <Button component="a" href={hashOf({ page: 'cluster', dir, step: 'confirm' })}>
          {messages.toConfirm}
        </Button>
      </Blank>
    </Screen>
  );
}
