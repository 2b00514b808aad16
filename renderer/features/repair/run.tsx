import { Button } from '@mantine/core';
import { consoleWords } from '../../locales/console.ts';
import { useWords } from '../../locales/language.tsx';
import { hashOf } from '../../router/route.ts';
import { useBegin, useCluster } from '../../store/use-cluster.tsx';
import type { RunExtension } from '../operations/extensions.ts';
import { repairWords } from './words.ts';

export const repairRun: RunExtension = { FailureActions: RepairAgain };

/** A repair plans from the hosts alone, so it is previewed and run again instead of resumed. */
function RepairAgain() {
  const messages = useWords(repairWords);
  const { next } = useWords(consoleWords);
  const dir = useCluster(({ summary }) => summary.dir);
  const openDialog = useBegin();
  return (
    <>
      <Button variant="default" component="a" href={hashOf({ page: 'cluster', dir })}>
        {next.overview}
      </Button>
      <Button disabled={!openDialog} onClick={() => openDialog?.({ operation: 'repair' })}>
        {messages.again}
      </Button>
    </>
  );
}
