import { useMemo } from 'react';
import type { HealthFinding } from '../../../shared/cluster/health-report.ts';
import { healthLabels } from '../../../shared/health/problems/labels.ts';
import { explainForUi } from '../../../shared/problems/problem.ts';
import { selectMessages } from '../../../shared/model/front-end-message.ts';
import { JumpTarget, jumpTo } from '../../components/jump-button.tsx';
import { useLongList } from '../../components/long-list.tsx';
import { Prose } from '../../components/prose.tsx';
import { Remedy } from '../../components/remedy.tsx';
import { groupByKey, type NonEmptyGroup } from '../../components/group-by-key.ts';
import { TablePanel } from '../../components/table-panel.tsx';
import { useCauses } from '../../components/use-causes.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { statusPageMessages } from '../../locales/status.ts';
import { routeToHash } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { useLiveStatus } from '../../store/use-live-status.ts';
import { severityTones } from './tones.ts';
import { endpointHostStatuses } from '../../../shared/cluster/status.ts';

const findingKey = ({ severity, problem: { code, params, evidence } }: HealthFinding) => [severity, code, params, evidence];
const affectedHosts = (group: readonly HealthFinding[]): string[] => [
  ...new Set(group.flatMap(({ problem, hosts = [] }) => problem.host ?? hosts)),
];

const elementId = 'findings';

export const showFindings = (): void => jumpTo(elementId);

/** The findings of the health check, the most severe first, with one row for identical findings on several hosts. */
export function Findings({ findings }: { readonly findings: readonly HealthFinding[] }) {
  const messages = useMessages(statusPageMessages);
  const language = useLanguage();
  const rows = useMemo(() => groupByKey(findings, findingKey), [findings]);
  if (rows.length === 0) return null;
  const getSearchText = (group: NonEmptyGroup<HealthFinding>): string => {
    const [{ severity, problem }] = group;
    const { what, found } = explainForUi(problem, language);
    return [healthLabels[language].severities[severity], ...affectedHosts(group), what, found, problem.code].join(' ');
  };
  return (
    <JumpTarget className="health-findings" id={elementId}>
      <TablePanel
        title={messages.findings}
        headerExtra={<span className="chip number">{findings.length}</span>}
        headers={[messages.severity, messages.host, messages.cause, messages.consequence, messages.next]}
        rows={rows}
        getSearchText={getSearchText}
      >
        {(group) => <Row key={JSON.stringify(findingKey(group[0]))} group={group} />}
      </TablePanel>
    </JumpTarget>
  );
}

function Row({ group }: { readonly group: NonEmptyGroup<HealthFinding> }) {
  const language = useLanguage();
  const [{ severity, problem }] = group;
  const { what, found, expected, remedies } = explainForUi(problem, language);
  const [recognised] = useCauses(problem);
  const cause = recognised?.cause.messages[language](...recognised.captures);
  const causeRemedies = selectMessages('ui', cause?.remedies ?? []);
  // etcd's problems state the consequence in `found`
  const [observed, consequence] = problem.code.startsWith('etcd.') ? ['', found] : [found, expected];
  return (
    <tr>
      <td>
        <span className={`chip ${severityTones[severity]}`}>{healthLabels[language].severities[severity]}</span>
      </td>
      <Hosts names={affectedHosts(group)} />
      <td>
        <strong>{what}</strong>
        {[observed, cause?.what ?? ''].map((text, index) => (
          <div key={index} className="quiet">
            <Prose text={text} />
          </div>
        ))}
      </td>
      <td>
        <Prose text={consequence} />
      </td>
      <td>
        {[...new Set([...remedies, ...causeRemedies])].map((remedy) => (
          <div key={remedy}>
            <Remedy text={remedy} host={group.length === 1 ? problem.host : undefined} />
          </div>
        ))}
      </td>
    </tr>
  );
}

function Hosts({ names }: { readonly names: readonly string[] }) {
  const dir = useCluster(({ summary }) => summary.dir);
  const status = useLiveStatus().snapshot?.status;
  const { visibleRows, filter, showMore } = useLongList(names, { limit: 3 });
  // an endpoint host (a dedicated load balancer) is not a node, so it has no details page
  const hasPage = (host: string): boolean =>
    status === undefined || endpointHostStatuses(status).every((one) => one.host !== host);
  return (
    <td>
      {filter}
      {names.length === 0 && '–'}
      {visibleRows.map((node, index) => (
        <div key={index} className="mono">
          {hasPage(node) ? <a href={routeToHash({ page: 'cluster', dir, step: 'node-status', node })}>{node}</a> : node}
        </div>
      ))}
      {showMore}
    </td>
  );
}
