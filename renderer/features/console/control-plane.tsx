import {
  alarmsOf,
  type ClusterStatus,
  endpointHostsIn,
  isNearlyFull,
  type MemberStatus,
} from '../../../shared/cluster/status.ts';
import { binarySizeText } from '../../../shared/model/text/size.ts';
import { mayDo } from '../../../shared/operations/requests.ts';
import { TablePanel } from '../../components/table-panel.tsx';
import { mebibytes } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { offerOf } from '../../locales/operations.ts';
import { statusWords } from '../../locales/status.ts';
import { FlowButton } from './flow-button.tsx';
import { Mark } from './mark.tsx';
import { isExpected } from './tones.ts';
import { declarationOfHost } from '../../../shared/spec/endpoint-hosts.ts';

/** The state that each master's API server and etcd member report, and which master holds the VIP. */
export function ControlPlane({ status }: { readonly status: ClusterStatus }) {
  const messages = useWords(statusWords);
  const language = useLanguage();
  const defragLabel = offerOf('defrag', language);
  const { etcd, apiServers, vip, state } = status;
  const shouldBeRunning = isExpected(status);
  const toneFor = (isGood: boolean, reportedState: string) =>
    isGood || !shouldBeRunning ? '' : reportedState === 'unknown' ? 'warn' : 'bad';
  return (
    <TablePanel
      title={messages.controlPlane}
      aside={
        mayDo(state.kind, 'defrag') && (
          <FlowButton flow={(requestedAt) => ({ operation: 'defrag', ordered: requestedAt })}>{defragLabel}</FlowButton>
        )
      }
      before={
        vip !== undefined && (
          <p className="note">
            {messages.vip} <span className="mono">{vip.address}</span> <VipHolder vip={vip} missed={shouldBeRunning} />
            {endpointHostsIn(status).map((endpointHost) => (
              <span key={endpointHost.host}>
                <br />
                <span className="mono">{endpointHost.host}</span>{' '}
                <Mark as={toneFor(endpointHost.pool.length === apiServers.length, endpointHost.state)}>
                  {declarationOfHost(endpointHost.host).words.status(endpointHost)[language]}
                </Mark>
              </span>
            ))}
          </p>
        )
      }
      heads={[
        messages.host,
        messages.apiServer,
        'etcd',
        messages.role,
        messages.version,
        { right: messages.size },
        { right: messages.inUse },
        { right: messages.quota },
        { right: messages.revision },
      ]}
      rows={etcd}
    >
      {(member) => {
        const api = apiServers.find(({ host }) => host === member.host)?.state ?? 'unknown';
        return (
          <tr key={member.host}>
            <td className="mono long">{member.host}</td>
            <td>
              <Mark as={toneFor(api === 'answers', api)}>{messages.apis[api]}</Mark>
            </td>
            <td>
              <Mark as={toneFor(member.state === 'healthy', member.state)}>
                {alarmsOf(member).length > 0 ? messages.alarm(alarmsOf(member).join(', ')) : messages.members[member.state]}
              </Mark>
            </td>
            <MemberCells member={member} />
          </tr>
        );
      }}
    </TablePanel>
  );
}

function VipHolder({
  vip,
  missed: shouldBeRunning,
}: {
  readonly vip: NonNullable<ClusterStatus['vip']>;
  readonly missed: boolean;
}) {
  const messages = useWords(statusWords);
  const separator = useLanguage() === 'zh' ? '、' : ', ';
  const [first, ...others] = vip.holders;
  if (first === undefined) return <Mark as={shouldBeRunning ? 'bad' : ''}>{messages.heldByNone}</Mark>;
  return others.length === 0 ? (
    messages.heldBy(first)
  ) : (
    <Mark as="bad">{messages.heldBySeveral(vip.holders.join(separator))}</Mark>
  );
}

/** The state that a member reports. */
function MemberCells({ member }: { readonly member: MemberStatus }) {
  const messages = useWords(statusWords);
  const language = useLanguage();
  if (!('version' in member))
    return (
      <>
        <td>–</td>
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
      <td>{member.leads ? messages.leader : ''}</td>
      <td className="mono long">{member.version}</td>
      <td className="right number">{mebibytes(dbSize, language)}</td>
      <td className="right number">{dbSizeInUse === undefined ? '–' : mebibytes(dbSizeInUse, language)}</td>
      <td className="right number">
        {quota === undefined ? (
          messages.quotaUnknown
        ) : (
          <Mark as={isNearlyFull(dbSize, quota) ? 'warn' : ''}>
            {messages.ofQuota(Math.floor((100 * dbSize) / quota), binarySizeText(quota))}
          </Mark>
        )}
      </td>
      <td className="right number">{member.revision}</td>
    </>
  );
}
