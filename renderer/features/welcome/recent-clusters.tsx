import { Button } from '@mantine/core';
import type { ClusterSummary } from '../../../shared/contract/clusters.ts';
import type { QueryState } from '../../api/use-call.ts';
import { useLongList } from '../../components/long-list.tsx';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { StageChips } from '../../components/stage-chips.tsx';
import { QueryResult, EmptyState } from '../../components/states.tsx';
import { useNow } from '../../components/use-now.ts';
import { formatDayAndTime, formatTimeAgo } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { welcomeMessages } from '../../locales/welcome.ts';
import { bundleStep, routeToHash, type Route } from '../../router/route.ts';
import { entryMessages } from '../adopt/start-entry.tsx';
import { type HealthCell, formatHealthCells } from './fleet-figures.ts';
import { RemoveFromListCell, useRemoveFromList } from './forget-cluster.tsx';

/** Returns the route at which the user continues with a cluster. */
export function continueRoute({ dir, stage, stands: isDeployed, condition }: ClusterSummary): Route {
  // open the overview for a draft with a condition (such as deleted), and for a deployed cluster whose latest run failed
  if (stage === 'draft' ? condition !== undefined : isDeployed && stage === 'failed') return { page: 'cluster', dir };
  switch (stage) {
    case 'survey': // the hosts are only being probed, before there is a bundle
      return { page: 'cluster', dir, step: 'survey' };
    case 'draft':
      return { page: 'cluster', dir, step: bundleStep };
    case 'finished':
      return { page: 'cluster', dir };
    case 'running':
    case 'interrupted':
    case 'failed':
      return { page: 'cluster', dir, step: 'deploy' };
  }
}

type Clusters = readonly ClusterSummary[];

/** Whether the cluster's run is in progress or was interrupted, which is probably why the user is back. */
export const isUnfinished = ({ stage }: ClusterSummary): boolean => stage === 'interrupted' || stage === 'running';

/** Whether the run waits for the user to resume it. */
const needsResume = ({ stage, run }: ClusterSummary): boolean => stage === 'interrupted' || run?.paused === true;

/** A banner for each unfinished run; the first that waits for the user has the primary button. */
export function UnfinishedClusters({ clusters }: { readonly clusters: Clusters }) {
  const first = clusters.find(needsResume);
  return clusters.map((cluster) => <Unfinished key={cluster.dir} cluster={cluster} isPrimary={cluster === first} />);
}

/** The clusters known on this machine. */
export function RecentClusters({
  clusters,
  refetch,
  title,
}: {
  readonly clusters: QueryState<Clusters>;
  readonly refetch: () => void;
  readonly title?: string;
}) {
  const messages = useMessages(welcomeMessages);
  return (
    <Panel title={title ?? messages.recent} flush>
      <QueryResult query={clusters} onRetry={refetch}>
        {(list) =>
          list.length === 0 ? (
            <EmptyState title={messages.none} lead={messages.noneLead} />
          ) : (
            <ClusterList list={list} onChanged={refetch} />
          )
        }
      </QueryResult>
    </Panel>
  );
}

function Unfinished({ cluster, isPrimary }: { readonly cluster: ClusterSummary; readonly isPrimary: boolean }) {
  const messages = useMessages(welcomeMessages);
  const { stage, stands: isDeployed, run } = cluster;
  const stopped = run?.outcome === 'cancelled' ? 'cancelled' : 'interrupted';
  const runState = stage === 'interrupted' ? stopped : run?.paused === true ? 'paused' : 'running';
  const { title, lead } = {
    interrupted: { title: isDeployed ? messages.operationInterrupted : messages.interrupted, lead: messages.interruptedLead },
    cancelled: { title: isDeployed ? messages.operationCancelled : messages.cancelled, lead: messages.interruptedLead },
    paused: { title: isDeployed ? messages.operationPaused : messages.paused, lead: messages.pausedLead },
    running: { title: isDeployed ? messages.operationRunning : messages.running, lead: messages.runningLead },
  }[runState];
  return (
    <div className={needsResume(cluster) ? 'banner warn' : 'banner run'} role="status">
      <div>
        <strong>{title(cluster.name)}</strong>
        <p>{lead}</p>
      </div>
      <Button component="a" href={routeToHash(continueRoute(cluster))} variant={isPrimary ? 'filled' : 'default'}>
        {needsResume(cluster) ? messages.resume : messages.view}
      </Button>
    </div>
  );
}

function ClusterList({ list, onChanged }: { readonly list: Clusters; readonly onChanged: () => void }) {
  const messages = useMessages(welcomeMessages);
  const language = useLanguage();
  const { adopted } = useMessages(entryMessages);
  const now = useNow(list.some(({ health }) => health !== undefined));
  const [forget, problems] = useRemoveFromList(onChanged);
  const { visibleRows, filter, showMore } = useLongList(list, {
    urgency: ({ health }) => ['at-risk', 'failing'].indexOf(health?.verdict ?? '') + 1,
  });
  return (
    <>
      {filter && <div className="note">{filter}</div>}
      <table className="plain clusters">
        <thead>
          <tr>
            <th>{messages.name}</th>
            <th>{messages.state}</th>
            <th>Kubernetes</th>
            <th>{messages.nodesReady}</th>
            <th>{messages.lastBackup}</th>
            <th>{messages.certificates}</th>
            <th>
              <span className="unseen">{messages.removeFromList}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {visibleRows.map((cluster) => (
            <tr key={cluster.dir}>
              <td>
                <a href={routeToHash(continueRoute(cluster))}>{cluster.name}</a>
                {cluster.practice && <span className="chip practise">{messages.practice}</span>}
                {cluster.adopted && <span className="chip">{adopted}</span>}
                <div className="mono quiet" title={cluster.dir}>
                  {cluster.dir}
                </div>
              </td>
              <td>
                <StageChips cluster={cluster} />
                {cluster.health && (
                  <div className="quiet checked-at" title={formatDayAndTime(cluster.health.at, language)}>
                    {messages.checked(formatTimeAgo(now - cluster.health.at, language), cluster.health.isBeforeRun)}
                  </div>
                )}
              </td>
              {formatHealthCells(cluster, now, language).map((figure, index) => (
                <FigureCell key={index} {...figure} />
              ))}
              <RemoveFromListCell name={cluster.name} forget={() => forget(cluster.dir)} />
            </tr>
          ))}
        </tbody>
      </table>
      {showMore}
      <ProblemList problems={problems} />
    </>
  );
}

const FigureCell = ({ text, tone, note }: HealthCell) => (
  <td className="number">
    <span className={tone === undefined ? undefined : tone === 'quiet' ? tone : `chip ${tone}`}>{text}</span>
    {note !== undefined && <div className="quiet checked-at">{note}</div>}
  </td>
);
