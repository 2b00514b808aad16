import type { Output } from '../../../shared/contract/engine-api.ts';
import { assessmentMessages } from '../../../shared/reports/assessment/messages.ts';
import { useLongList } from '../../components/long-list.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { formatDayAndTime } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { routeToHash } from '../../router/route.ts';
import { RemoveFromListCell, useRemoveFromList } from '../welcome/forget-cluster.tsx';
import { adoptMessages, chipOf } from './messages.ts';

export function AdoptedList({
  clusters,
  onChanged,
}: {
  readonly clusters: Output<'adopt.list'>;
  readonly onChanged: () => void;
}) {
  const language = useLanguage();
  const messages = useMessages(adoptMessages);
  const report = useMessages(assessmentMessages);
  const [forget, problems] = useRemoveFromList(onChanged);
  const { visibleRows, filter, showMore } = useLongList(clusters, { limit: 10, getSearchText: ({ name }) => name });
  return (
    <>
      <table className="plain" aria-label={messages.adopted}>
        <thead>
          <tr>
            <th>{messages.adopted}</th>
            <th>{report.verdict}</th>
            <th>Kubernetes</th>
            <th>{report.firstExpiry}</th>
            <th>{report.assessedAt}</th>
            <th className="right">{filter}</th>
          </tr>
        </thead>
        <tbody>
          {visibleRows.map(({ dir, name, latest }) => (
            <tr key={dir}>
              <td>
                <a href={routeToHash({ page: 'adopt', adopted: dir })}>{name}</a>
              </td>
              <td>{latest && <span className={chipOf(latest.verdict)}>{report.verdicts[latest.verdict]}</span>}</td>
              <td>{latest?.kubernetes.join(', ')}</td>
              <td>{latest?.firstExpiry?.slice(0, 10)}</td>
              <td>{latest && formatDayAndTime(latest.at, language)}</td>
              <RemoveFromListCell name={name} forget={() => forget(dir)} />
            </tr>
          ))}
        </tbody>
      </table>
      {showMore}
      <ProblemList problems={problems} />
    </>
  );
}
