import { Checkbox, NativeSelect } from '@mantine/core';
import { type ReactNode, useState } from 'react';
import type { Assessment, FindingCode } from '../../../shared/adopt/assessment.ts';
import type { CareRequest } from '../../../shared/adopt/care.ts';
import { backup as backupSchedule } from '../../../shared/spec/cluster-spec.ts';
import { Panel } from '../../components/panel.tsx';
import { useMessages } from '../../locales/language.tsx';
import { adoptMessages } from './messages.ts';

const intervals = backupSchedule.shape.interval.unwrap().options;

/** The less frequent operations on an adopted cluster. One that the cluster cannot have is disabled, with the reason. */
export function OperationsPanel({
  assessment: { findings, hosts, jobs },
  careButton,
}: {
  readonly assessment: Assessment;
  readonly careButton: (request: CareRequest, isDisabled: boolean) => ReactNode;
}) {
  const { operations: messages, unavailable, unavailableLead } = useMessages(adoptMessages);
  const [interval, setInterval] = useState('6h');
  const [chosenNode, setNode] = useState<string>();
  const [losePods, setLosePods] = useState(false);
  const names = hosts.filter(({ kubelet }) => kubelet !== '').map(({ name }) => name);
  const nodes = [chosenNode ?? names[0] ?? ''];
  const has = (...codes: FindingCode[]) => findings.some(({ code }) => codes.includes(code));
  const noEtcd = has('etcd-unknown') ? messages.needsEtcd : undefined;
  const noApi = has('nodes-unknown') ? messages.needsApi : undefined;
  const isRedundant = hosts.filter(({ roles }) => roles.includes('master')).length >= 3 && !has('endpoint-single');
  const isScheduled = jobs.some(({ name }) => name.startsWith('barque-'));
  const row = (description: string, reason: string | undefined, requests: readonly CareRequest[], fields?: ReactNode) => (
    <li>
      <span>
        {description}
        {reason !== undefined && <div className="quiet">{reason}</div>}
      </span>
      {fields}
      {requests.map((request) => careButton(request, reason !== undefined))}
    </li>
  );
  return (
    <Panel title={messages.title}>
      <ul className="adopted-operations">
        {row(
          messages.schedule,
          noEtcd,
          [
            { action: 'schedule-backup', schedule: backupSchedule.parse({ interval }) },
            ...(isScheduled ? ([{ action: 'unschedule-backup' }, { action: 'fetch-backup' }] as const) : []),
          ],
          <NativeSelect
            aria-label={messages.interval}
            data={intervals}
            value={interval}
            onChange={(event) => setInterval(event.currentTarget.value)}
          />,
        )}
        {row(messages.extend, undefined, [{ action: 'extend-ca' }])}
        {row(messages.defragment, noEtcd, [{ action: 'defrag' }])}
        {row(
          messages.maintain,
          noApi,
          [
            { action: 'drain', nodes, losePods },
            { action: 'uncordon', nodes },
            { action: 'reboot', nodes, losePods },
          ],
          <>
            <Checkbox
              label={messages.losePods}
              checked={losePods}
              onChange={(event) => setLosePods(event.currentTarget.checked)}
            />
            <NativeSelect
              aria-label={messages.node}
              data={names}
              value={nodes[0]}
              onChange={(event) => setNode(event.currentTarget.value)}
            />
          </>,
        )}
        {row(messages.rebootAll, noApi, [{ action: 'reboot', nodes: [], losePods }])}
        {row(messages.failover, isRedundant ? noApi : messages.needsRedundancy, [{ action: 'drill', faults: [] }])}
      </ul>
      <p className="quiet">
        <strong>{unavailable}</strong> {unavailableLead}
      </p>
    </Panel>
  );
}
