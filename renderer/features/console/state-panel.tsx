import { Button } from '@mantine/core';
import { faultsIn } from '../../../shared/cluster/health-report.ts';
import { type ClusterStatus, meaningOf } from '../../../shared/cluster/status.ts';
import { useLongList } from '../../components/long-list.tsx';
import { Panel } from '../../components/panel.tsx';
import { Blank, Loading } from '../../components/states.tsx';
import { useNow } from '../../components/use-now.ts';
import { ago, clock, day, moment } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { statusWords } from '../../locales/status.ts';
import { hashOf } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { HealthAnswers } from './health-answers.tsx';
import { headline, isToldByVerdict } from './tones.ts';
import { isOutdated, type Look, type Seen } from '../../store/use-look.ts';
import { hasPending } from '../../store/pending.ts';
import { type Advice, adviceFor } from '../../../shared/cluster/advice.ts';
import { ToDo } from './to-do.tsx';

/** The cluster's health, the recommended actions, the time of the last check, and a refresh button. */
export function StatePanel({ look: live }: { readonly look: Look }) {
  const messages = useWords(statusWords);
  const { seen: snapshot, looking: isLoading, again: refresh, cancel } = live;
  return (
    <Panel
      title={messages.state}
      aside={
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
        <ObservedState seen={snapshot} look={live} />
      ) : isLoading ? (
        <Loading what={messages.loading} />
      ) : (
        <Blank title={messages.notChecked} lead={messages.notCheckedLead} />
      )}
    </Panel>
  );
}

/** Advice that resolves no fault. */
const routineAdvice: readonly Advice['kind'][] = ['uncordon', 'back-up', 'upgrade'];

function ObservedState({ seen: { status, came: receivedAt }, look: live }: { readonly seen: Seen; readonly look: Look }) {
  const messages = useWords(statusWords);
  const language = useLanguage();
  const meaning = meaningOf(status);
  const [explanation, nextAction] = messages.says[meaning];
  const { health } = status;
  const { word: label, tone } = headline(status, language);
  const now = useNow(true);
  const running = useCluster(({ summary }) => summary.stage === 'running');
  const dir = useCluster(({ summary }) => summary.dir);
  const isPending = useCluster(hasPending);
  const hasFailed = live.problems.length > 0;
  const isStale = isOutdated(live, now);
  const advice = isStale || running ? [] : adviceFor(status);
  // in these states the advice replaces the generic hint
  const isExplained =
    advice.some(({ kind }) => meaning === 'standing' || !routineAdvice.includes(kind)) &&
    (isToldByVerdict(status) || ['shut-down', 'upgrade-paused', 'replacement-unfinished'].includes(meaning));
  const hasFaults = health !== undefined && faultsIn(health).length > 0;
  const suggested =
    hasFaults && isToldByVerdict(status)
      ? messages.resolve
      : meaning === 'standing' && isPending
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
          {messages.checkedAt(`${day(status.at, language)} ${clock(status.at, language)}`, ago(now - receivedAt, language))}
        </span>
      </div>
      {isStale && <p className="old">{hasFailed ? messages.lastSeen : messages.stale}</p>}
      <dl>
        {!isToldByVerdict(status) && (
          <>
            <dt>{messages.meaning}</dt>
            <dd>
              {explanation} {status.condition?.kind === 'shut-down' && messages.shutDownAt(moment(status.condition.at, language))}
            </dd>
          </>
        )}
        {meaning !== 'shut-down' && (
          <>
            {health && <HealthAnswers health={health} status={status} />}
            <StateDetails status={status} />
          </>
        )}
        <dt>{messages.next}</dt>
        <dd>
          {!isExplained && (hasFailed ? messages.fixFirst : running ? messages.awaitRun : suggested)}{' '}
          {!isStale && !running && ['absent', 'begun', 'founded'].includes(meaning) && (
            <a href={hashOf({ page: 'cluster', dir, step: 'deploy' })}>{messages.toDeploy}</a>
          )}
          {advice.length > 0 && <ToDo advice={advice} />}
        </dd>
      </dl>
    </div>
  );
}

/** The host output that explains the cluster's state, if the findings do not. */
function StateDetails({ status: { state, health } }: { readonly status: ClusterStatus }) {
  const messages = useWords(statusWords);
  const isDiagnosed = health?.findings.every(({ problem }) => problem.code !== 'health.cluster-state') === true;
  const lines = 'said' in state && !isDiagnosed ? state.said : [];
  const { shown: visibleRows, filter, more: showMore } = useLongList(lines);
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
