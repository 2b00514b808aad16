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

/** The API server and the etcd member of each master, by their own answers, and which master has the VIP. */
export function ControlPlane({ status }: { readonly status: ClusterStatus }) {
  const words = useWords(statusWords);
  const language = useLanguage();
  const offer = offerOf('defrag', language);
  const { etcd, apiServers, vip, state } = status;
  const missed = isExpected(status);
  const toneOf = (isGood: boolean, found: string) => (isGood || !missed ? '' : found === 'unknown' ? 'warn' : 'bad');
  return (
    <TablePanel
      title={words.controlPlane}
      aside={
        mayDo(state.kind, 'defrag') && <FlowButton flow={(ordered) => ({ operation: 'defrag', ordered })}>{offer}</FlowButton>
      }
      before={
        vip !== undefined && (
          <p className="note">
            {words.vip} <span className="mono">{vip.address}</span> <Holder vip={vip} missed={missed} />
            {endpointHostsIn(status).map((one) => (
              <span key={one.host}>
                <br />
                <span className="mono">{one.host}</span>{' '}
                <Mark as={toneOf(one.pool.length === apiServers.length, one.state)}>
                  {declarationOfHost(one.host).words.status(one)[language]}
                </Mark>
              </span>
            ))}
          </p>
        )
      }
      heads={[
        words.host,
        words.apiServer,
        'etcd',
        words.role,
        words.version,
        { right: words.size },
        { right: words.inUse },
        { right: words.quota },
        { right: words.revision },
      ]}
      rows={etcd}
    >
      {(member) => {
        const api = apiServers.find(({ host }) => host === member.host)?.state ?? 'unknown';
        return (
          <tr key={member.host}>
            <td className="mono long">{member.host}</td>
            <td>
              <Mark as={toneOf(api === 'answers', api)}>{words.apis[api]}</Mark>
            </td>
            <td>
              <Mark as={toneOf(member.state === 'healthy', member.state)}>
                {alarmsOf(member).length > 0 ? words.alarm(alarmsOf(member).join(', ')) : words.members[member.state]}
              </Mark>
            </td>
            <Told member={member} />
          </tr>
        );
      }}
    </TablePanel>
  );
}

function Holder({ vip, missed }: { readonly vip: NonNullable<ClusterStatus['vip']>; readonly missed: boolean }) {
  const words = useWords(statusWords);
  const separator = useLanguage() === 'zh' ? '、' : ', ';
  const [first, ...others] = vip.holders;
  if (first === undefined) return <Mark as={missed ? 'bad' : ''}>{words.heldByNone}</Mark>;
  return others.length === 0 ? words.heldBy(first) : <Mark as="bad">{words.heldBySeveral(vip.holders.join(separator))}</Mark>;
}

/** The state that a member reports. */
function Told({ member }: { readonly member: MemberStatus }) {
  const words = useWords(statusWords);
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
      <td>{member.leads ? words.leader : ''}</td>
      <td className="mono long">{member.version}</td>
      <td className="right number">{mebibytes(dbSize, language)}</td>
      <td className="right number">{dbSizeInUse === undefined ? '–' : mebibytes(dbSizeInUse, language)}</td>
      <td className="right number">
        {quota === undefined ? (
          words.quotaUnknown
        ) : (
          <Mark as={isNearlyFull(dbSize, quota) ? 'warn' : ''}>
            {words.ofQuota(Math.floor((100 * dbSize) / quota), binarySizeText(quota))}
          </Mark>
        )}
      </td>
      <td className="right number">{member.revision}</td>
    </>
  );
}
