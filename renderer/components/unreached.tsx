import type { Problem } from '../../shared/problems/problem.ts';
import { useLongList } from './long-list.tsx';
import { HostRemedy } from './host-remedy.tsx';
import { ProblemCard } from './problem-card.tsx';
import { same } from './same.ts';
import { useWords } from '../locales/language.tsx';
import { statusWords } from '../locales/status.ts';

/** Problem cards for unreachable hosts, with one card for the same problem on several hosts. */
export function Unreached({
  problems,
  again: onRetry,
  looking: isRetrying,
}: {
  readonly problems: readonly Problem[];
  /** Retries the given hosts, or all of them if omitted. */
  readonly again: (hosts?: readonly string[]) => void;
  readonly looking: boolean;
}) {
  const messages = useWords(statusWords);
  const cards = same(problems, ({ code, params, evidence }) => [code, params, evidence]);
  const { shown: visibleRows, filter, more: showMore } = useLongList(cards);
  if (cards.length === 0) return null;
  return (
    <section className="problems" aria-label={messages.problems} role="alert">
      {filter}
      {visibleRows.map((card) => {
        const [problem] = card;
        const hosts = card.flatMap(({ host }) => host ?? []);
        const retry = () => onRetry(hosts.length === 0 ? undefined : hosts);
        return (
          <ProblemCard
            key={`${problem.code} ${problem.host ?? ''}`}
            problem={problem}
            hosts={hosts}
            retry={retry}
            retrying={isRetrying}
          >
            <HostRemedy problem={problem} mended={retry} />
          </ProblemCard>
        );
      })}
      {showMore}
    </section>
  );
}
