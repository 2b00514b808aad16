import { Button } from '@mantine/core';
import { faultLine } from '../../../shared/operations/drill/verdict.ts';
import { useWords } from '../../locales/language.tsx';
import { hashOf } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import type { RunExtension } from '../operations/extensions.ts';
import { drillPageWords } from './words.ts';

export const drillRun: RunExtension = {
  measurements: ({ faults = [] }, language) => faults.map((fault) => faultLine(fault, language)),
  SuccessActions: ReportLink,
  FailureActions: ReportLink,
};

function ReportLink() {
  const messages = useWords(drillPageWords);
  const dir = useCluster(({ summary }) => summary.dir);
  return (
    <Button component="a" href={hashOf({ page: 'cluster', dir, step: 'drill' })}>
      {messages.toReport}
    </Button>
  );
}
