import { Button, SegmentedControl } from '@mantine/core';
import { useEffect, useRef, useState } from 'react';
import { logLines, type ServiceLog, serviceLogs } from '../../../shared/cluster/node-details.ts';
import { useStream } from '../../api/use-stream.ts';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Loading } from '../../components/states.tsx';
import { consoleMessages } from '../../locales/console.ts';
import { useMessages } from '../../locales/language.tsx';
import { useClusterStore } from '../../store/use-cluster.tsx';

/** The last lines of the logs of a node's services, read over SSH. */
export function ServiceLogs({ node, isMaster }: { readonly node: string; readonly isMaster: boolean }) {
  const messages = useMessages(consoleMessages).nodes;
  const store = useClusterStore();
  const [service, setService] = useState<ServiceLog>('kubelet');
  const [attempt, setAttempt] = useState(0);
  const [lines, setLines] = useState<readonly string[]>([]);
  const stream = useStream(
    `${node} ${service} ${attempt}`,
    (engine, signal) => engine['status.log']({ dir: store.getState().summary.dir, node, service }, signal),
    (item) => (item.type === 'question' ? store.getState().showQuestion(item.question) : setLines(item.lines)),
  );
  const logRef = useRef<HTMLPreElement>(null);
  useEffect(() => {
    // do not return this: in newer browsers `scrollTo` returns a promise, which React would call as a cleanup function
    logRef.current?.scrollTo(0, logRef.current.scrollHeight);
  }, [lines, stream.state]);
  const refetch = () => setAttempt(attempt + 1);
  return (
    <Panel
      title={messages.logs(logLines)}
      headerExtra={
        <span className="buttons">
          <SegmentedControl
            size="xs"
            aria-label={messages.service}
            value={service}
            onChange={setService}
            data={serviceLogs.filter((one) => isMaster || (one !== 'etcd' && one !== 'kube-apiserver'))}
          />
          <Button size="xs" variant="default" onClick={refetch}>
            {messages.refresh}
          </Button>
        </span>
      }
    >
      {stream.state === 'open' && <Loading />}
      {stream.state === 'failed' && <ProblemList problems={stream.problems} retry={refetch} />}
      {stream.state === 'ended' && (
        <pre className="listing service-log" ref={logRef} tabIndex={0} role="log" aria-label={service}>
          {lines.length === 0 ? messages.noLines : lines.join('\n')}
        </pre>
      )}
    </Panel>
  );
}
