import { type ReactNode, useMemo, useState } from 'react';
import { likelyLine } from '../../../shared/causes/likely-line.ts';
import { formatContainerName, type LogSource } from '../../../shared/cluster/diagnostics/log-source.ts';
import { useStream } from '../../api/use-stream.ts';
import { LogView } from '../../components/log-view.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Loading } from '../../components/states.tsx';
import { useMessages } from '../../locales/language.tsx';
import { useClusterStore } from '../../store/use-cluster.tsx';
import { diagnosticsMessages } from './words.ts';

/** How many of a log's last lines are read when it is opened. */
export const initialLines = 5000;
/** When a followed log has this many lines, its older half is dropped. */
const maxLines = 40_000;
/** How many of the last lines are searched for the one that explains a failure. */
const recentLines = 30;

/** The recent line that most likely explains why a container exited, if there is one. Each line begins with its time. */
function findLikelyLine(lines: readonly string[]): string[] {
  const recent = lines.slice(-recentLines);
  const messages = recent.map((line) => line.slice(line.indexOf(' ') + 1));
  const likely = likelyLine(messages);
  return recent.filter((_, index) => messages[index] === likely).slice(-1);
}

interface Props {
  readonly node: string;
  readonly source: LogSource;
  /** Whether the container has crashed. Only then is a line marked as the cause: a running program also logs harmless errors. */
  readonly hasCrashed?: boolean;
}

/** Shows and follows a service's or container's log on a node. `controls` are the inputs that select the log. */
export function HostLog({ controls, ...log }: Props & { readonly controls: ReactNode }) {
  const title = useMessages(diagnosticsMessages).log;
  const [attempt, setAttempt] = useState(0);
  return (
    <section className="panel host-log" aria-label={title}>
      <div className="title">
        <h2>{title}</h2>
        <span className="buttons">{controls}</span>
      </div>
      <FollowedLog key={JSON.stringify([log.node, log.source, attempt])} {...log} retry={() => setAttempt(attempt + 1)} />
    </section>
  );
}

function FollowedLog({ node, source, hasCrashed = false, retry }: Props & { readonly retry: () => void }) {
  const { emptyLog } = useMessages(diagnosticsMessages);
  const store = useClusterStore();
  const [loaded, setLoaded] = useState<{ readonly lines: readonly string[]; readonly dropped: number } | undefined>(undefined);
  const isPrevious = 'previous' in source && source.previous;
  const stream = useStream(
    node,
    (engine, signal) =>
      engine['logs.read']({ dir: store.getState().summary.dir, node, source, tail: initialLines, follow: !isPrevious }, signal),
    (item) => {
      if (item.type === 'question') {
        store.getState().showQuestion(item.question);
        return;
      }
      setLoaded(({ lines, dropped } = { lines: [], dropped: 0 }) => {
        const excess = lines.length < maxLines ? 0 : maxLines / 2;
        return { lines: [...lines.slice(excess), ...item.lines], dropped: dropped + excess };
      });
    },
  );
  const causeLines = useMemo(() => (hasCrashed ? findLikelyLine(loaded?.lines ?? []) : []), [hasCrashed, loaded]);
  const problems = stream.state === 'failed' && <ProblemList problems={stream.problems} retry={retry} />;
  if (loaded === undefined) return problems || <Loading />;
  const { lines, dropped } = loaded;
  const label = 'service' in source ? source.service : formatContainerName(source);
  return (
    <>
      {problems}
      <LogView
        // the positions of search results are no longer valid
        key={dropped}
        log={{
          total: lines.length,
          lineAt: (index) => ({ line: lines[index] ?? '' }),
          readAll: () => [{ from: 0, lines: lines.map((line) => ({ line })) }],
          problems: [],
        }}
        name={`${node}-${label}${isPrevious ? '-previous' : ''}`}
        label={label}
        emptyText={emptyLog}
        live
        causeLines={causeLines}
      />
    </>
  );
}
