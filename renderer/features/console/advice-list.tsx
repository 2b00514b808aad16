import { Button } from '@mantine/core';
import type { ReactNode } from 'react';
import type { Advice } from '../../../shared/cluster/advice.ts';
import { PracticeRepair } from '../../components/practice-hosts.tsx';
import { consoleMessages } from '../../locales/console.ts';
import { formatNameList } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { operationButtonLabel, operationDialogMessages } from '../../locales/operations.ts';
import { routeToHash, type Route } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { useLiveStatus } from '../../store/use-live-status.ts';
import { OperationButton } from './operation-button.tsx';
import { ResumeUpgrade } from './resume-upgrade.tsx';

/** The recommended actions, each with its button. The first is the page's primary action. */
export function AdviceList({ advice }: { readonly advice: readonly Advice[] }) {
  const messages = useMessages(consoleMessages).advice;
  const language = useLanguage();
  return (
    <ul className="to-do">
      {advice.map((item, index) => (
        <li key={item.kind}>
          <span>{messages[item.kind](formatNameList(item.nodes, language))}</span>
          <span className="buttons">
            <Remedy advice={item} variant={index === 0 ? 'filled' : 'default'} />
          </span>
        </li>
      ))}
    </ul>
  );
}

function Remedy({
  advice: { kind, nodes },
  variant,
}: {
  readonly advice: Advice;
  readonly variant: 'filled' | 'default';
}): ReactNode {
  const messages = useMessages(consoleMessages);
  const { replace } = useMessages(operationDialogMessages);
  const language = useLanguage();
  const dir = useCluster(({ summary }) => summary.dir);
  const { refresh } = useLiveStatus();
  const [node = ''] = nodes;
  const link = (text: string, to: Pick<Extract<Route, { page: 'cluster' }>, 'step' | 'node'>) => (
    <Button size="xs" variant={variant} component="a" href={routeToHash({ page: 'cluster', dir, ...to })}>
      {text}
    </Button>
  );
  const button = (text: string, buildRequest: Parameters<typeof OperationButton>[0]['buildRequest']) => (
    <OperationButton variant={variant} buildRequest={buildRequest}>
      {text}
    </OperationButton>
  );
  const inspect = link(messages.inspect, { step: 'node-status', ...(nodes.length === 1 && { node }) });
  const remedies: Readonly<Record<Advice['kind'], ReactNode>> = {
    start: button(operationButtonLabel('start', language), () => ({ operation: 'start' })),
    'finish-replacement': link(messages.next.confirm, { step: 'confirm' }),
    'resume-upgrade': <ResumeUpgrade variant={variant} />,
    renew: button(messages.renew, () => ({ operation: 'renew', isResume: false })),
    defragment: button(operationButtonLabel('defrag', language), (requestedAt) => ({
      operation: 'defrag',
      // the stored name of the request time
      ordered: requestedAt,
    })),
    repair: button(messages.repair, () => ({ operation: 'repair' })),
    replace: nodes.length > 1 ? inspect : button(replace, () => ({ operation: 'replace', node })),
    inspect: (
      <>
        <PracticeRepair node={node} onRepaired={refresh} />
        {inspect}
      </>
    ),
    uncordon: button(messages.nodes.uncordon, () => ({ operation: 'node-maintenance', action: 'uncordon', nodes: [...nodes] })),
    'back-up': button(operationButtonLabel('back-up', language), (name) => ({ operation: 'back-up', name })),
    upgrade: link(messages.toUpgrade, { step: 'upgrade' }),
  };
  return remedies[kind];
}
