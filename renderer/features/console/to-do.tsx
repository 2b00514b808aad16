import { Button } from '@mantine/core';
import type { ReactNode } from 'react';
import type { Advice } from '../../../shared/cluster/advice.ts';
import { PracticeRepair } from '../../components/practice-hosts.tsx';
import { consoleWords } from '../../locales/console.ts';
import { listed } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { offerOf, operationWords } from '../../locales/operations.ts';
import { hashOf, type Route } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { useLive } from '../../store/use-look.ts';
import { FlowButton } from './flow-button.tsx';
import { ResumeUpgrade } from './resume-upgrade.tsx';

/** The recommended actions, each with its button. The first is the page's primary action. */
export function ToDo({ advice }: { readonly advice: readonly Advice[] }) {
  const messages = useWords(consoleWords).advice;
  const language = useLanguage();
  return (
    <ul className="to-do">
      {advice.map((item, index) => (
        <li key={item.kind}>
          <span>{messages[item.kind](listed(item.nodes, language))}</span>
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
  const messages = useWords(consoleWords);
  const { replace } = useWords(operationWords);
  const language = useLanguage();
  const dir = useCluster(({ summary }) => summary.dir);
  const { again: refresh } = useLive();
  const [node = ''] = nodes;
  const link = (text: string, to: Pick<Extract<Route, { page: 'cluster' }>, 'step' | 'node'>) => (
    <Button size="xs" variant={variant} component="a" href={hashOf({ page: 'cluster', dir, ...to })}>
      {text}
    </Button>
  );
  const button = (text: string, flow: Parameters<typeof FlowButton>[0]['flow']) => (
    <FlowButton variant={variant} flow={flow}>
      {text}
    </FlowButton>
  );
  const inspect = link(messages.inspect, { step: 'node-status', ...(nodes.length === 1 && { node }) });
  const remedies: Readonly<Record<Advice['kind'], ReactNode>> = {
    start: button(offerOf('start', language), () => ({ operation: 'start' })),
    'finish-replacement': link(messages.next.confirm, { step: 'confirm' }),
    'resume-upgrade': <ResumeUpgrade variant={variant} />,
    renew: button(messages.renew, () => ({ operation: 'renew', goesOn: false })),
    defragment: button(offerOf('defrag', language), (requestedAt) => ({ operation: 'defrag', ordered: requestedAt })),
    repair: button(messages.repair, () => ({ operation: 'repair' })),
    replace: nodes.length > 1 ? inspect : button(replace, () => ({ operation: 'replace', node })),
    inspect: (
      <>
        <PracticeRepair node={node} repaired={refresh} />
        {inspect}
      </>
    ),
    uncordon: button(messages.nodes.uncordon, () => ({ operation: 'node-maintenance', action: 'uncordon', nodes: [...nodes] })),
    'back-up': button(offerOf('back-up', language), (name) => ({ operation: 'back-up', name })),
    upgrade: link(messages.toUpgrade, { step: 'upgrade' }),
  };
  return remedies[kind];
}
