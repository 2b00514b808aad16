import { findWorkloadCause } from '../../../shared/causes/workloads.ts';
import type { PodSummary } from '../../../shared/cluster/diagnostics/failures.ts';
import type { ClusterStatus } from '../../../shared/cluster/status.ts';
import { selectMessages } from '../../../shared/model/front-end-message.ts';
import { Prose } from '../../components/prose.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { routeToHash } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { diagnosticsMessages } from './words.ts';

export function PodLink({ namespace, name }: Pick<PodSummary, 'namespace' | 'name'>) {
  const dir = useCluster(({ summary }) => summary.dir);
  return <a href={routeToHash({ page: 'cluster', dir, step: 'diagnostics', pod: `${namespace}/${name}` })}>{name}</a>;
}

/** The spec's name of the node that Kubernetes calls `node`; undefined if Barque does not manage it. */
export const findHost = ({ hosts }: ClusterStatus, node: string | undefined): string | undefined =>
  hosts.find(({ name, hostname = name }) => hostname === node)?.name;

export function NodeLink({ node, status }: { readonly node: string | undefined; readonly status: ClusterStatus }) {
  const dir = useCluster(({ summary }) => summary.dir);
  const host = findHost(status, node);
  return host === undefined ? (
    (node ?? '–')
  ) : (
    <a href={routeToHash({ page: 'cluster', dir, step: 'node-status', node: host })}>{host}</a>
  );
}

/** The known cause in one sentence, or else the first thing that Kubernetes reports. */
export function CauseSummary({
  evidence,
  withRemedies = false,
}: {
  readonly evidence: readonly string[];
  readonly withRemedies?: boolean;
}) {
  const { noCause } = useMessages(diagnosticsMessages);
  const language = useLanguage();
  const recognised = findWorkloadCause(evidence);
  if (recognised === undefined) return <span className="quiet">{evidence[0] ?? noCause}</span>;
  const { what, remedies } = recognised.cause.messages[language](...recognised.captures);
  return (
    <>
      <Prose text={what} />
      {withRemedies && <div className="mono long quiet">{recognised.line}</div>}
      {selectMessages('ui', withRemedies ? remedies : []).map((remedy) => (
        <div key={remedy} className="quiet">
          <Prose text={remedy} />
        </div>
      ))}
    </>
  );
}

/** The length of a list, of which only the first `shown` entries may be known. */
export function ListCount({ shown, count }: { readonly shown: number; readonly count: number }) {
  const { firstOf } = useMessages(diagnosticsMessages);
  return <span className="chip number">{shown < count ? firstOf(shown, count) : count}</span>;
}

/** The pods that are not ready, each with its cause. */
export function FailingPods({
  pods,
  count,
  status,
}: {
  readonly pods: readonly PodSummary[];
  readonly count: number;
  readonly status: ClusterStatus;
}) {
  const messages = useMessages(diagnosticsMessages);
  return (
    <div className="failing">
      <TablePanel
        title={messages.pods}
        headerExtra={<ListCount shown={pods.length} count={count} />}
        headers={[messages.pod, messages.status, { right: messages.restarts }, messages.node, messages.cause]}
        rows={pods}
      >
        {({ namespace, name, status: podStatus, restarts, node, evidence }) => (
          <tr key={`${namespace}/${name}`}>
            <td className="mono">
              <span className="quiet">{namespace}/</span>
              <PodLink namespace={namespace} name={name} />
            </td>
            <td>
              <span className="chip warn">{podStatus}</span>
            </td>
            <td className="right number">{restarts}</td>
            <td className="mono whole">
              <NodeLink node={node} status={status} />
            </td>
            <td>
              <CauseSummary evidence={evidence} />
            </td>
          </tr>
        )}
      </TablePanel>
    </div>
  );
}
