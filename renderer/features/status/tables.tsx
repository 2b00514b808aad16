import { Button } from '@mantine/core';
import { alarmsOf, type ClusterStatus, isNearlyFull, type MemberStatus } from '../../../shared/cluster/status.ts';
import type { RequestOf } from '../../../shared/operations/requests.ts';
import { binarySizeText } from '../../../shared/model/text/size.ts';
import { Panel } from '../../components/panel.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { mebibytes } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { dialogOf, offerOf, operationWords } from '../../locales/operations.ts';
import { statusWords } from '../../locales/status.ts';
import { hashOf } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { Mark } from './mark.tsx';

/** Whether a missing answer is an error, which is then marked. */
interface Missed {
  readonly missed: boolean;
}

/** Each host of the spec: whether it was reached, and which cluster it is of; of a cluster that works, the ways to remove and replace it. */
export function HostsTable({
  hosts,
  missed,
  leave,
}: Pick<ClusterStatus, 'hosts'> & Missed & { readonly leave: ((request: RequestOf<'leave'>) => void) | undefined }) {
  const words = useWords(statusWords);
  const dir = useCluster(({ summary }) => summary.dir);
  const heads = [words.name, words.sshAddress, words.connection, words.cluster];
  return (
    <TablePanel
      title={words.hosts}
      aside={
        leave === undefined ? undefined : (
          <Button size="xs" variant="default" component="a" href={hashOf({ page: 'cluster', dir, step: 'nodes' })}>
            {words.addNodes}
          </Button>
        )
      }
      heads={leave === undefined ? heads : [...heads, { right: '' }]}
      rows={hosts}
      urgency={({ reached, belongs }) => Number(!reached) + Number(belongs !== 'here')}
    >
      {({ name, address, reached, belongs }) => (
        <tr key={name}>
          <td className="mono long">{name}</td>
          <td className="mono">{address}</td>
          <td>
            <Mark as={reached ? '' : 'bad'}>{reached ? words.reached : words.notReached}</Mark>
          </td>
          <td>
            <Mark as={belongs === 'elsewhere' ? 'bad' : belongs !== 'here' && missed ? 'warn' : ''}>
              {words.belongs[belongs]}
            </Mark>
          </td>
          {leave !== undefined && (
            <td className="right">
              {(!reached || belongs === 'nowhere') && (
                <LeaveButton order={{ operation: 'leave', nodes: [name], gone: 'replaced' }} leave={leave} />
              )}{' '}
              {/* who was not reached can only be taken for gone; what that means is told before it begins */}
              <LeaveButton order={{ operation: 'leave', nodes: [name], gone: !reached }} leave={leave} />
            </td>
          )}
        </tr>
      )}
    </TablePanel>
  );
}

function LeaveButton({
  order,
  leave,
}: {
  readonly order: RequestOf<'leave'>;
  readonly leave: (request: RequestOf<'leave'>) => void;
}) {
  const words = useWords(operationWords);
  const language = useLanguage();
  return (
    <button type="button" className="row-button" aria-label={dialogOf(order, language).title} onClick={() => leave(order)}>
      {order.gone === 'replaced' ? words.replace : offerOf('leave', language)}
    </button>
  );
}

/** The Kubernetes nodes, with the expected number; or that they are unknown because no API server answered. */
export function KubeNodesTable({ nodes, wanted, missed }: Pick<ClusterStatus, 'nodes'> & Missed & { readonly wanted: number }) {
  const words = useWords(statusWords);
  if (nodes === undefined || nodes.length === 0)
    return (
      <Panel title={words.nodes}>
        <p className="quiet">{nodes === undefined ? words.nodesUnknown : words.nodesNone}</p>
      </Panel>
    );
  return (
    <TablePanel
      title={words.nodes}
      aside={
        nodes.length < wanted && missed ? (
          <span className="chip warn number">{words.nodesOf(nodes.length, wanted)}</span>
        ) : undefined
      }
      heads={[words.name, words.status, words.version]}
      rows={nodes}
      urgency={({ ready }) => Number(!ready)}
    >
      {({ name, ready, version }, index) => (
        <tr key={`${index} ${name}`}>
          <td className="mono long">{name}</td>
          <td>
            <Mark as={ready || !missed ? '' : 'bad'}>{ready ? words.ready : words.notReady}</Mark>
          </td>
          <td className="mono long">{version}</td>
        </tr>
      )}
    </TablePanel>
  );
}

/** The etcd member of each master, according to its own answer. */
export function EtcdTable({
  etcd,
  missed,
  defrag,
}: Pick<ClusterStatus, 'etcd'> & Missed & { readonly defrag: (() => void) | undefined }) {
  const words = useWords(statusWords);
  const offer = offerOf('defrag', useLanguage());
  return (
    <TablePanel
      title={words.etcd}
      aside={
        defrag && (
          <Button size="xs" variant="default" onClick={defrag}>
            {offer}
          </Button>
        )
      }
      heads={[
        words.host,
        words.status,
        words.role,
        words.version,
        { right: words.size },
        { right: words.inUse },
        { right: words.quota },
        { right: words.revision },
      ]}
      rows={etcd}
    >
      {(member) => (
        <tr key={member.host}>
          <td className="mono long">{member.host}</td>
          <td>
            <Mark as={member.state === 'healthy' || !missed ? '' : member.state === 'unknown' ? 'warn' : 'bad'}>
              {alarmsOf(member).length > 0 ? words.alarm(alarmsOf(member).join(', ')) : words.members[member.state]}
            </Mark>
          </td>
          <Told member={member} />
        </tr>
      )}
    </TablePanel>
  );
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
