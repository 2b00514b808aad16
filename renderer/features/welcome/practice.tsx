import { Button, SegmentedControl, Select } from '@mantine/core';
import { useId, useState } from 'react';
import type { DrawnNode } from '../../../shared/reports/topology/cluster.ts';
import { useAction } from '../../api/use-action.ts';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Screen } from '../../components/screen.tsx';
import { Topology } from '../../components/topology.tsx';
import { useMessages } from '../../locales/language.tsx';
import { commonMessages } from '../../locales/shared.ts';
import { welcomeMessages } from '../../locales/welcome.ts';
import { bundleStep, routeToHash, welcomeRoute } from '../../router/route.ts';
import { goTo } from '../../router/use-route.tsx';
import { startMessages } from './words.ts';

const workerCounts = ['0', '1', '2', '3', '5', '10', '30', '97'];
type Speed = '1' | '10' | '50';

/** Builds the diagram's nodes, with the addresses that practice hosts get. */
const diagramNodes = (role: 'master' | 'worker', count: string): DrawnNode[] =>
  Array.from({ length: Number(count) }, (_, i) => ({
    name: `${role}-${i + 1}`,
    address: role === 'master' ? `10.90.0.${11 + i}` : `10.90.1.${1 + i}`,
    master: role === 'master',
    state: 'planned',
  }));

/** The page that starts practice mode: it simulates hosts in the engine's process, and opens the same wizard as for real ones. */
export function Practice() {
  const messages = useMessages(startMessages);
  const { startPractice: startLabel } = useMessages(welcomeMessages);
  const common = useMessages(commonMessages);
  const [masters, setMasters] = useState('3');
  const [workers, setWorkers] = useState('2');
  const [speed, setSpeed] = useState<Speed>('10');
  const labelId = useId();
  const start = useAction(async (engine, signal) => {
    const input = { masters: Number(masters), workers: Number(workers), speed: Number(speed) };
    const { dir } = await engine['practice.start'](input, signal);
    goTo({ page: 'cluster', dir, step: bundleStep });
  });
  return (
    <Screen
      title={messages.practiceTitle}
      lead={messages.practiceLead}
      actionHint={messages.durationHint}
      actions={
        <>
          <Button variant="default" component="a" href={routeToHash(welcomeRoute)}>
            {common.back}
          </Button>
          <Button onClick={() => start.run()} loading={start.busy}>
            {startLabel}
          </Button>
        </>
      }
    >
      <Panel>
        <div className="fields">
          <div>
            <span id={labelId} className="label">
              {messages.masters}
            </span>
            <SegmentedControl aria-labelledby={labelId} value={masters} onChange={setMasters} data={['1', '3', '5']} />
            <small className="quiet">{messages.mastersHint}</small>
          </div>
          <Select label={messages.workers} value={workers} onChange={(value) => setWorkers(value ?? '2')} data={workerCounts} />
          <Select
            label={messages.speed}
            value={speed}
            onChange={(value) => setSpeed(value ?? '10')}
            data={[
              { value: '1' as const, label: messages.speeds['1'] },
              { value: '10' as const, label: messages.speeds['10'] },
              { value: '50' as const, label: messages.speeds['50'] },
            ]}
          />
        </div>
      </Panel>
      <ProblemList problems={start.problems} />
      <Panel>
        <Topology
          cluster={{
            endpoint: 'Kubernetes API',
            nodes: [...diagramNodes('master', masters), ...diagramNodes('worker', workers)],
          }}
        />
      </Panel>
    </Screen>
  );
}
