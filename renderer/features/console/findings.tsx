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

const keyOf = ({ severity, problem: { code, params, evidence } }: HealthFinding) => [severity, code, params, evidence];
const hostsOf = (alike: readonly HealthFinding[]): string[] => alike.flatMap(({ problem }) => problem.host ?? []);

/** The findings of the health check, the most severe first, with one row for all hosts that have the same. */
export function Findings({ findings }: { readonly findings: readonly HealthFinding[] }) {
  const words = useWords(statusWords);
  const language = useLanguage();
  const rows = useMemo(() => same(findings, keyOf), [findings]);
  if (rows.length === 0) return null;
  const textOf = (alike: Some<HealthFinding>): string => {
    const [{ severity, problem }] = alike;
    const { what, found } = explainInWindow(problem, language);
    return [healthWords[language].severities[severity], ...hostsOf(alike), what, found, problem.code].join(' ');
  };
  return (
    <div className="health-findings">
      <TablePanel
        title={words.findings}
        aside={<span className="chip number">{findings.length}</span>}
        heads={[words.severity, words.host, words.cause, words.consequence, words.next]}
        rows={rows}
        textOf={textOf}
      >
        {(alike) => <Row key={JSON.stringify(keyOf(alike[0]))} alike={alike} />}
      </TablePanel>
    </div>
  );
}

function Row({ alike }: { readonly alike: Some<HealthFinding> }) {
  const language = useLanguage();
  const [{ severity, problem }] = alike;
  const { what, found, expected, remedies } = explainInWindow(problem, language);
  const [known] = useCauses(problem);
  const cause = known?.cause.words[language](...known.named);
  // the problems of etcd say in `found` what follows
  const [observed, consequence] = problem.code.startsWith('etcd.') ? ['', found] : [found, expected];
  return (
    <tr>
      <td>
        <span className={`chip ${severityTones[severity]}`}>{healthWords[language].severities[severity]}</span>
      </td>
      <Hosts names={hostsOf(alike)} />
      <td>
        <strong>{what}</strong>
        {[observed, cause?.what ?? ''].map((text, at) => (
          <div key={at} className="quiet">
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
  const { shown, filter, more } = useLongList(names, { first: 3 });
  // an endpoint host has no page
  const hasPage = (host: string): boolean => status === undefined || endpointHostsIn(status).every((one) => one.host !== host);
  return (
    <td>
      {filter}
      {names.length === 0 && '–'}
      {shown.map((node, at) => (
        <div key={at} className="mono">
          {hasPage(node) ? <a href={hashOf({ page: 'cluster', dir, step: 'node-status', node })}>{node}</a> : node}
        </div>
      ))}
      {more}
    </td>
  );
}
