import { Button } from '@mantine/core';
import { formatFaultResult } from '../../../shared/operations/drill/verdict.ts';
import { useMessages } from '../../locales/language.tsx';
import { routeToHash } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import type { RunExtension } from '../operations/extensions.ts';
import { drillPageMessages } from './words.ts';

/** Extends the run page for a failover drill: one result line per injected fault, and a link to the report. */
export const drillRun: RunExtension = {
  measurements: ({ faults = [] }, language) => faults.map((fault) => formatFaultResult(fault, language)),
  SuccessActions: ReportLink,
  FailureActions: ReportLink,
};

function ReportLink() {
  const messages = useMessages(drillPageMessages);
  const dir = useCluster(({ summary }) => summary.dir);
  return (
    <Button component="a" href={routeToHash({ page: 'cluster', dir, step: 'drill' })}>
      {messages.toReport}
    </Button>
  );
}
