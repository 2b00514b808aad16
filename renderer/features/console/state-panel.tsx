import { Button } from '@mantine/core';
import { meaningOf, toleratedFailures } from '../../../shared/cluster/status.ts';
import { unreachableInWords, stateWords, toleranceWords } from '../../../shared/problems/cluster-words.ts';
import type { ClusterState } from '../../../shared/cluster/state.ts';
import type { Language } from '../../../shared/model/language.ts';
import { useLongList } from '../../components/long-list.tsx';
import { Panel } from '../../components/panel.tsx';
import { Blank, Loading } from '../../components/states.tsx';
import { useNow } from '../../components/use-now.ts';
import { ago, clock, day, moment } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { statusWords } from '../../locales/status.ts';
import { hashOf } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { tones } from './tones.ts';
import { isOutdated, type Look, type Seen } from '../../store/use-look.ts';
import { hasPending } from '../../store/pending.ts';
import { adviceFor } from '../../../shared/cluster/advice.ts';
import { ToDo } from './to-do.tsx';

/** The state of the cluster and its meaning, when it was seen, and a button to check again. */
export function StatePanel({ look }: { readonly look: Look }) {
  const words = useWords(statusWords);
  const { seen, looking, again, cancel } = look;
  return (
    <Panel
      title={words.state}
      aside={
        <span className="buttons">
          {looking && seen !== undefined && (
            <span className="quiet" role="status">
              {words.looking}
            </span>
          )}
          {/* one button, so that it keeps the focus */}
          <Button size="xs" variant="default" onClick={looking ? cancel : again}>
            {looking ? words.cancel : words.look}
          </Button>
        </span>
      }
    >
      {seen !== undefined ? (
        <SeenState seen={seen} look={look} />
      ) : looking ? (
        <Loading what={words.looking} />
      ) : (
        <Blank title={words.notLooked} lead={words.notLookedLead} />
      )}
    </Panel>
  );
}

function SeenState({ seen: { status, came }, look }: { readonly seen: Seen; readonly look: Look }) {
  const words = useWords(statusWords);
  const language = useLanguage();
  const meaning = meaningOf(status);
  const [means, next] = words.says[meaning];
  const tolerated = toleratedFailures(status);
  const tone = tones[meaning];
  const now = useNow(true);
  const running = useCluster(({ summary }) => summary.stage === 'running');
  const dir = useCluster(({ summary }) => summary.dir);
  const isPending = useCluster(hasPending);
  const failed = look.problems.length > 0;
  const old = isOutdated(look, now);
  const advice = old || running ? [] : adviceFor(status);
  // in these states the advice is all that there is to say
  const isExplained =
    advice.length > 0 && ['standing', 'degraded', 'shut-down', 'upgrade-paused', 'replacement-unfinished'].includes(meaning);
  const suggested = meaning === 'standing' && isPending ? words.applyFirst : next;
  return (
    <div className="seen-state">
      <div className="said">
        {/* what could not be seen again is no longer told as good */}
        <strong className={`chip ${old && tone === 'ok' ? '' : tone}`} role="status">
          {stateWords[language][meaning] ?? meaning}
        </strong>
        <span className="quiet">
          {words.seen(`${day(status.at, language)} ${clock(status.at, language)}`, ago(now - came, language))}
        </span>
      </div>
      {old && <p className="old">{failed ? words.lastSeen : words.stale}</p>}
      <dl>
        <dt>{words.means}</dt>
        <dd>
          {means} {status.condition?.kind === 'shut-down' && words.shutDownAt(moment(status.condition.at, language))}
        </dd>
        {tolerated !== undefined && !old && (
          <>
            <dt>{words.tolerance}</dt>
            <dd>{toleranceWords(tolerated, language)}</dd>
          </>
        )}
        {meaning !== 'shut-down' && <Why state={status.state} />}
        <dt>{words.next}</dt>
        <dd>
          {!isExplained && (failed ? words.firstMend : running ? words.awaitRun : suggested)}{' '}
          {!old && !running && ['absent', 'begun', 'founded'].includes(meaning) && (
            <a href={hashOf({ page: 'cluster', dir, step: 'deploy' })}>{words.toDeploy}</a>
          )}
          {advice.length > 0 && <ToDo advice={advice} />}
        </dd>
      </dl>
    </div>
  );
}

/** Missing nodes with the reasons, or the output of hosts that explains the state. */
function Why({ state }: { readonly state: ClusterState }) {
  const words = useWords(statusWords);
  const language = useLanguage();
  const lines = linesOf(state, language);
  const { shown, filter, more } = useLongList(lines);
  if (lines.length === 0) return null;
  return (
    <>
      <dt>{words.details}</dt>
      <dd>
        {filter}
        <ul>
          {shown.map((line, index) => (
            <li key={index} className="long">
              {line}
            </li>
          ))}
        </ul>
        {more}
      </dd>
    </>
  );
}

function linesOf(state: ClusterState, language: Language): readonly string[] {
  if (state.kind === 'degraded') return state.away.map(({ host, how }) => unreachableInWords(`${host} ${how}`, language));
  return 'said' in state ? state.said : [];
}
