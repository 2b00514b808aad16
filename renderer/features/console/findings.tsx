import { useMemo } from 'react';
import type { HealthFinding } from '../../../shared/cluster/health-report.ts';
import { healthWords } from '../../../shared/health/problems/words.ts';
import { explainInWindow } from '../../../shared/problems/problem.ts';
import { sentencesFor } from '../../../shared/model/sentence.ts';
import { useLongList } from '../../components/long-list.tsx';
import { Prose } from '../../components/prose.tsx';
import { same, type Some } from '../../components/same.ts';
import { TablePanel } from '../../components/table-panel.tsx';
import { useCauses } from '../../components/use-causes.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { statusWords } from '../../locales/status.ts';
import { hashOf } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { useLive } from '../../store/use-look.ts';
import { severityTones } from './tones.ts';
import { endpointHostsIn } from '../../../shared/cluster/status.ts';

const findingKey = ({ severity, problem: { code, params, evidence } }: HealthFinding) => [severity, code, params, evidence];
const affectedHosts = (group: readonly HealthFinding[]): string[] => group.flatMap(({ problem }) => problem.host ?? []);

/** The findings of the health check, the most severe first, with one row for all hosts that have the same. */
export function Findings({ findings }: { readonly findings: readonly HealthFinding[] }) {
  const messages = useWords(statusWords);
  const language = useLanguage();
  const rows = useMemo(() => same(findings, findingKey), [findings]);
  if (rows.length === 0) return null;
  const getSearchText = (group: Some<HealthFinding>): string => {
    const [{ severity, problem }] = group;
    const { what, found } = explainInWindow(problem, language);
    return [healthWords[language].severities[severity], ...affectedHosts(group), what, found, problem.code].join(' ');
  };
  return (
    <div className="health-findings">
      <TablePanel
        title={messages.findings}
        aside={<span className="chip number">{findings.length}</span>}
        heads={[messages.severity, messages.host, messages.cause, messages.consequence, messages.next]}
        rows={rows}
        textOf={getSearchText}
      >
        {(group) => <Row key={JSON.stringify(findingKey(group[0]))} alike={group} />}
      </TablePanel>
    </div>
  );
}

function Row({ alike: group }: { readonly alike: Some<HealthFinding> }) {
  const language = useLanguage();
  const [{ severity, problem }] = group;
  const { what, found, expected, remedies } = explainInWindow(problem, language);
  const [recognised] = useCauses(problem);
  const cause = recognised?.cause.words[language](...recognised.named);
  // etcd's problems state the consequence in `found`
  const [observed, consequence] = problem.code.startsWith('etcd.') ? ['', found] : [found, expected];
  return (
    <tr>
      <td>
        <span className={`chip ${severityTones[severity]}`}>{healthWords[language].severities[severity]}</span>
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
        {[...new Set([...remedies, ...sentencesFor('window', cause?.todo ?? [])])].map((remedy) => (
          <div key={remedy}>
            <Prose text={remedy} />
          </div>
        ))}
      </td>
    </tr>
  );
}

function Hosts({ names }: { readonly names: readonly string[] }) {
  const dir = useCluster(({ summary }) => summary.dir);
  const status = useLive().seen?.status;
  const { shown: visibleRows, filter, more: showMore } = useLongList(names, { first: 3 });
  // an endpoint host has no page
  const hasPage = (host: string): boolean => status === undefined || endpointHostsIn(status).every((one) => one.host !== host);
  return (
    <td>
      {filter}
      {names.length === 0 && '–'}
      {visibleRows.map((node, index) => (
        <div key={index} className="mono">
          {hasPage(node) ? <a href={hashOf({ page: 'cluster', dir, step: 'node-status', node })}>{node}</a> : node}
        </div>
      ))}
      {showMore}
    </td>
  );
}
