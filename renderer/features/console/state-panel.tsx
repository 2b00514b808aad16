import { type ClusterStatus, deriveDisplayState } from '../../../shared/cluster/status.ts';
import { useLongList } from '../../components/long-list.tsx';
import { Panel } from '../../components/panel.tsx';
import { formatDayAndTime } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { statusPageMessages } from '../../locales/status.ts';
import { HealthAnswers } from './health-answers.tsx';
import { isCoveredByVerdict } from './tones.ts';

/** What the cluster's state means, and the answers of the health check. */
export function StatePanel({ status }: { readonly status: ClusterStatus }) {
  const messages = useMessages(statusPageMessages);
  const language = useLanguage();
  const displayState = deriveDisplayState(status);
  const [explanation, nextAction] = messages.stateExplanations[displayState];
  const { health, condition } = status;
  return (
    <Panel title={messages.state}>
      <dl className="state-answers">
        {!isCoveredByVerdict(status) && (
          <>
            <dt>{messages.meaning}</dt>
            <dd>
              {explanation} {condition?.kind === 'shut-down' && messages.shutDownAt(formatDayAndTime(condition.at, language))}
              {/* these states need more than the next step's button */}
              {(displayState === 'unresponsive' || displayState === 'locked-out') && nextAction}
            </dd>
          </>
        )}
        {displayState !== 'shut-down' && (
          <>
            {health && <HealthAnswers health={health} status={status} />}
            <StateDetails status={status} />
          </>
        )}
      </dl>
    </Panel>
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
