import { Button } from '@mantine/core';
import { consoleMessages } from '../../locales/console.ts';
import { useMessages } from '../../locales/language.tsx';
import { routeToHash } from '../../router/route.ts';
import { useOpenDialog, useCluster } from '../../store/use-cluster.tsx';
import type { RunExtension } from '../operations/extensions.ts';
import { repairDialogMessages } from './words.ts';

export const repairRun: RunExtension = { FailureActions: RepairAgain };

/** A repair is planned only from the hosts' current state, so it is previewed and run again instead of resumed. */
function RepairAgain() {
  const messages = useMessages(repairDialogMessages);
  const { next } = useMessages(consoleMessages);
  const dir = useCluster(({ summary }) => summary.dir);
  const openDialog = useOpenDialog();
  return (
    <>
      <Button variant="default" component="a" href={routeToHash({ page: 'cluster', dir })}>
        {next.overview}
      </Button>
      <Button disabled={!openDialog} onClick={() => openDialog?.({ operation: 'repair' })}>
        {messages.again}
      </Button>
    </>
  );
}
