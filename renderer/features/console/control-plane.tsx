import { Switch } from '@mantine/core';
import { useState } from 'react';
import {
  alarmsOf,
  type ClusterStatus,
  endpointHostStatuses,
  isNearlyFull,
  type MemberStatus,
} from '../../../shared/cluster/status.ts';
import { formatBinarySize } from '../../../shared/model/text/size.ts';
import { isAllowedInState } from '../../../shared/operations/requests.ts';
import { TablePanel } from '../../components/table-panel.tsx';
import { formatMebibytes } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { operationButtonLabel } from '../../locales/operations.ts';
import { statusPageMessages } from '../../locales/status.ts';
import { OperationButton } from './operation-button.tsx';
import { StatusLabel } from './status-label.tsx';
import { isExpectedToRun } from './tones.ts';
import { pageMessages } from './words.ts';
import { endpointHostTypeOfHost } from '../../../shared/spec/endpoint-hosts.ts';

/** The state of each API server and etcd member, the VIP's holder, and any endpoint hosts (dedicated load balancers). */
export function ControlPlane({ status }: { readonly status: ClusterStatus }) {
  const messages = useMessages(statusPageMessages);
  const language = useLanguage();
  const defragLabel = operationButtonLabel('defrag', language);
  const { etcd, apiServers, vip, state } = status;
  const { etcdDetails } = useMessages(pageMessages);
  const [showsDetails, setShowsDetails] = useState(false);
  // etcd may have hosts of its own
  const rows: (MemberStatus | Pick<MemberStatus, 'host'>)[] = [
    ...apiServers.filter(({ host }) => !etcd.some((one) => one.host === host)).map(({ host }) => ({ host })),
    ...etcd,
  ];
  const shouldBeRunning = isExpectedToRun(status);
  const toneFor = (isGood: boolean, reportedState: string) =>
    isGood || !shouldBeRunning ? '' : reportedState === 'unknown' ? 'warn' : 'bad';
  return (
    <TablePanel
      title={messages.controlPlane}
      headerExtra={
        <>
          <Switch
            size="xs"
            label={etcdDetails}
            checked={showsDetails}
            onChange={(event) => setShowsDetails(event.currentTarget.checked)}
          />
          {isAllowedInState(state.kind, 'defrag') && (
            <OperationButton buildRequest={(requestedAt) => ({ operation: 'defrag', requestedAt })}>
              {defragLabel}
            </OperationButton>
          )}
        </>
      }
      intro={
        vip !== undefined && (
          <p className="note">
            {messages.vip} <span className="mono">{vip.address}</span> <VipHolder vip={vip} shouldBeRunning={shouldBeRunning} />
            {endpointHostStatuses(status).map((endpointHost) => (
              <span key={endpointHost.host}>
                <br />
                <span className="mono">{endpointHost.host}</span>{' '}
                <StatusLabel tone={toneFor(endpointHost.pool.length === apiServers.length, endpointHost.state)}>
                  {endpointHostTypeOfHost(endpointHost.host).labels.status(endpointHost)[language]}
                </StatusLabel>
              </span>
            ))}
          </p>
        )
      }
      headers={[
        messages.host,
        messages.apiServer,
        'etcd',
        messages.role,
        ...(showsDetails
          ? [
              messages.version,
              { right: messages.size },
              { right: messages.inUse },
              { right: messages.quota },
              { right: messages.revision },
            ]
          : []),
      ]}
      rows={rows}
    >
      {(member) => {
        const api = apiServers.find(({ host }) => host === member.host)?.state;
        const isApiHealthy = api === 'answers';
        return (
          <tr key={member.host}>
            <td className="mono long">{member.host}</td>
            <td>{api === undefined ? '–' : <StatusLabel tone={toneFor(isApiHealthy, api)}>{messages.apis[api]}</StatusLabel>}</td>
            <td>
              {'state' in member ? (
                <StatusLabel tone={toneFor(member.state === 'healthy', member.state)}>
                  {alarmsOf(member).length > 0 ? messages.alarm(alarmsOf(member).join(', ')) : messages.members[member.state]}
                </StatusLabel>
              ) : (
                '–'
              )}
            </td>
            <td>{'version' in member ? (member.leads ? messages.leader : '') : '–'}</td>
            {showsDetails && <MemberCells member={member} />}
          </tr>
        );
      }}
    </TablePanel>
  );
}

function VipHolder({
  vip,
  shouldBeRunning,
}: {
  readonly vip: NonNullable<ClusterStatus['vip']>;
  readonly shouldBeRunning: boolean;
}) {
  const messages = useMessages(statusPageMessages);
  const separator = useLanguage() === 'zh' ? '、' : ', ';
  const [first, ...others] = vip.holders;
  if (first === undefined) return <StatusLabel tone={shouldBeRunning ? 'bad' : ''}>{messages.heldByNone}</StatusLabel>;
  return others.length === 0 ? (
    messages.heldBy(first)
  ) : (
    <StatusLabel tone="bad">{messages.heldBySeveral(vip.holders.join(separator))}</StatusLabel>
  );
}

/** The table cells with an etcd member's version, database size, quota and revision. */
function MemberCells({ member }: { readonly member: MemberStatus | Pick<MemberStatus, 'host'> }) {
  const messages = useMessages(statusPageMessages);
  const language = useLanguage();
  if (!('version' in member))
    return (
      <>
        <td>–</td>
        <td className="right">–</td>
        <td className="right">–</td>
        <td className="right">–</td>
        <td className="right">–</td>
      </>
    );
  const { dbSize, dbSizeInUse, quota } = member;
  return (
    <>
      <td className="mono long">{member.version}</td>
      <td className="right number">{formatMebibytes(dbSize, language)}</td>
      <td className="right number">{dbSizeInUse === undefined ? '–' : formatMebibytes(dbSizeInUse, language)}</td>
      <td className="right number">
        {quota === undefined ? (
          messages.quotaUnknown
        ) : (
          <StatusLabel tone={isNearlyFull(dbSize, quota) ? 'warn' : ''}>
            {messages.ofQuota(Math.floor((100 * dbSize) / quota), formatBinarySize(quota))}
          </StatusLabel>
        )}
      </td>
      <td className="right number">{member.revision}</td>
    </>
  );
}
