import { Button } from '@mantine/core';
import { type Meaning, meaningOf, toleratedFailures } from '../../../shared/cluster/status.ts';
import { unreachableInWords, stateWords, toleranceWords } from '../../../shared/problems/cluster-words.ts';
import type { ClusterState } from '../../../shared/cluster/state.ts';
import type { Language } from '../../../shared/model/language.ts';
import { useLongList } from '../../components/long-list.tsx';
import { Panel } from '../../components/panel.tsx';
import { Blank, Loading } from '../../components/states.tsx';
import { useNow } from '../../components/use-now.ts';
import { ago, clock, day } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { statusWords } from '../../locales/status.ts';
import { hashOf, type ScreenName } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { Gauges } from './gauges.tsx';
import { tones } from './tones.ts';
import type { Look, Seen } from './use-look.ts';

/** The state of the cluster and its meaning, when it was seen, and a button to check again. */
export function StatePanel({ look }: { readonly look: Look }) {
  const words = useWords(statusWords);
  const { seen, looking, problems, again, cancel } = look;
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
        <SeenState seen={seen} failed={problems.length > 0} />
      ) : looking ? (
        <Loading what={words.looking} />
      ) : (
        <Blank title={words.notLooked} lead={words.notLookedLead} />
      )}
    </Panel>
  );
}

/** After this time a status no longer says how the cluster is. */
const staleMs = 120_000;

function SeenState({ seen: { status, came }, failed }: { readonly seen: Seen; readonly failed: boolean }) {
  const words = useWords(statusWords);
  const language = useLanguage();
  const meaning = meaningOf(status);
  const [means, next] = words.says[meaning];
  const tolerated = toleratedFailures(status);
  const tone = tones[meaning];
  const now = useNow(true);
  const running = useCluster(({ summary }) => summary.stage === 'running');
  const old = failed || now - came > staleMs;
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
        <dd>{means}</dd>
        {tolerated !== undefined && !old && (
          <>
            <dt>{words.tolerance}</dt>
            <dd>{toleranceWords(tolerated, language)}</dd>
          </>
        )}
        <Why state={status.state} />
        <dt>{words.next}</dt>
        <dd>
          {failed ? words.firstMend : running ? words.awaitRun : next} {!old && !running && <Way meaning={meaning} />}
        </dd>
      </dl>
      <Gauges status={status} />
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

type WordOf = 'toDeploy' | 'toCertificates';
/** The screen for the suggested next action. */
const ways: Readonly<Partial<Record<Meaning, readonly [WordOf, ScreenName | undefined]>>> = {
  absent: ['toDeploy', 'deploy'],
  begun: ['toDeploy', 'deploy'],
  founded: ['toDeploy', 'deploy'],
  'locked-out': ['toCertificates', undefined],
};

function Way({ meaning }: { readonly meaning: Meaning }) {
  const words = useWords(statusWords);
  const dir = useCluster((state) => state.summary.dir);
  const way = ways[meaning];
  if (way === undefined) return null;
  const [word, step] = way;
  return <a href={hashOf({ page: 'cluster', dir, step })}>{words[word]}</a>;
}
