import { Button } from '@mantine/core';
import { listFaults } from '../../../shared/cluster/health-report.ts';
import { type ClusterStatus, deriveDisplayState } from '../../../shared/cluster/status.ts';
import { useLongList } from '../../components/long-list.tsx';
import { Panel } from '../../components/panel.tsx';
import { EmptyState, Loading } from '../../components/states.tsx';
import { useNow } from '../../components/use-now.ts';
import { formatTimeAgo, formatClockTime, formatDay, formatDayAndTime } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { statusPageMessages } from '../../locales/status.ts';
import { routeToHash } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { HealthAnswers } from './health-answers.tsx';
import { isRunningNormally, isUndeployed, statusHeadline, isCoveredByVerdict } from './tones.ts';
import { isOutdated, type LiveStatus, type StatusSnapshot } from '../../store/use-live-status.ts';
import { hasPending } from '../../store/pending.ts';
import { type Advice, recommendActions } from '../../../shared/cluster/advice.ts';
import { AdviceList } from './advice-list.tsx';

/** The cluster's health, the recommended actions, the time of the last check, and a refresh button. */
export function StatePanel({ live }: { readonly live: LiveStatus }) {
  const messages = useMessages(statusPageMessages);
  const { snapshot, isLoading, refresh, cancel } = live;
  return (
    <Panel
      title={messages.state}
      headerExtra={
        <span className="buttons">
          {isLoading && snapshot !== undefined && (
            <span className="quiet" role="status">
              {messages.loading}
            </span>
          )}
          {/* one button, so that it keeps the focus */}
          <Button size="xs" variant="default" onClick={isLoading ? cancel : refresh}>
            {isLoading ? messages.cancel : messages.refresh}
          </Button>
        </span>
      }
    >
      {snapshot !== undefined ? (
        <ObservedState snapshot={snapshot} live={live} />
      ) : isLoading ? (
        <Loading label={messages.loading} />
      ) : (
        <EmptyState title={messages.notChecked} lead={messages.notCheckedLead} />
      )}
    </Panel>
  );
}

/** Routine maintenance advice, which does not address a failure. */
const routineAdvice: readonly Advice['kind'][] = ['uncordon', 'back-up', 'upgrade'];

function ObservedState({
  snapshot: { status, receivedAt },
  live,
}: {
  readonly snapshot: StatusSnapshot;
  readonly live: LiveStatus;
}) {
  const messages = useMessages(statusPageMessages);
  const language = useLanguage();
  const displayState = deriveDisplayState(status);
  const [explanation, nextAction] = messages.stateExplanations[displayState];
  const { health } = status;
  const { label, tone } = statusHeadline(status, language);
  const now = useNow(true);
  const running = useCluster(({ summary }) => summary.stage === 'running');
  const dir = useCluster(({ summary }) => summary.dir);
  const isPending = useCluster(hasPending);
  const hasFailed = live.problems.length > 0;
  const isStale = isOutdated(live, now);
  const advice = isStale || running ? [] : recommendActions(status);
  // in these states the advice replaces the generic hint
  const hasSpecificAdvice =
    advice.some(({ kind }) => isRunningNormally(displayState) || !routineAdvice.includes(kind)) &&
    (isCoveredByVerdict(status) || ['shut-down', 'upgrade-paused', 'replacement-unfinished'].includes(displayState));
  const hasFaults = health !== undefined && listFaults(health).length > 0;
  const genericHint =
    hasFaults && isCoveredByVerdict(status)
      ? messages.resolve
      : isRunningNormally(displayState) && isPending
        ? messages.applyFirst
        : nextAction;
  return (
    <div className="seen-state">
      <div className="said">
        {/* a stale status is not shown in green */}
        <strong className={`chip ${isStale && tone === 'ok' ? '' : tone}`} role="status">
          {label}
        </strong>
        <span className="quiet">
          {messages.checkedAt(
            `${formatDay(status.at, language)} ${formatClockTime(status.at, language)}`,
            formatTimeAgo(now - receivedAt, language),
          )}
        </span>
      </div>
      {isStale && <p className="old">{hasFailed ? messages.lastSeen : messages.stale}</p>}
      <dl>
        {!isCoveredByVerdict(status) && (
          <>
            <dt>{messages.meaning}</dt>
            <dd>
              {explanation}{' '}
              {status.condition?.kind === 'shut-down' && messages.shutDownAt(formatDayAndTime(status.condition.at, language))}
            </dd>
          </>
        )}
        {displayState !== 'shut-down' && (
          <>
            {health && <HealthAnswers health={health} status={status} />}
            <StateDetails status={status} />
          </>
        )}
        <dt>{messages.next}</dt>
        <dd>
          {!hasSpecificAdvice && (hasFailed ? messages.fixFirst : running ? messages.awaitRun : genericHint)}{' '}
          {!isStale && !running && isUndeployed(displayState) && (
            <a href={routeToHash({ page: 'cluster', dir, step: 'deploy' })}>{messages.toDeploy}</a>
          )}
          {advice.length > 0 && <AdviceList advice={advice} />}
        </dd>
      </dl>
    </div>
  );
}

/** The host output that explains the cluster's state, if the findings do not. */
function StateDetails({ status: { state, health } }: { readonly status: ClusterStatus }) {
  const messages = useMessages(statusPageMessages);
  const isDiagnosed = health?.findings.every(({ problem }) => problem.code !== 'health.cluster-state') === true;
  const hostErrorLines = 'said' in state ? state.said : [];
  const lines = isDiagnosed ? [] : hostErrorLines;
  const { visibleRows, filter, showMore } = useLongList(lines);
  if (lines.length === 0) return null;
  return (
    <>
      <dt>{messages.details}</dt>
      <dd>
        {filter}
        <ul>
          {visibleRows.map((line, index) => (
            <li key={index} className="long">
              {line}
            </li>
          ))}
        </ul>
        {showMore}
      </dd>
    </>
  );
}
