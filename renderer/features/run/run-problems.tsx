import { Button } from '@mantine/core';
import type { ReactNode } from 'react';
import type { Problem } from '../../../shared/problems/problem.ts';
import { mayBeTimeout } from '../../../shared/problems/slow-hosts.ts';
import { failedStepsOfSameKind, findStepWithProblem } from '../../../shared/operations/run/selectors.ts';
import { HostRemedy } from '../../components/host-remedy.tsx';
import { useLongList } from '../../components/long-list.tsx';
import { ProblemCard } from '../../components/problem-card.tsx';
import { groupByKey } from '../../components/group-by-key.ts';
import { SupportButton } from '../../components/support-button.tsx';
import { runPageMessages } from '../../locales/run.ts';
import { useMessages } from '../../locales/language.tsx';
import { routeToHash, type Route } from '../../router/route.ts';
import { goTo } from '../../router/use-route.tsx';
import { QrButton } from './qr-button.tsx';
import { SkipStep } from './skip-step.tsx';
import type { RunStore } from './use-run.ts';

/** The number of cards shown initially. */
const initialCards = 3;

/**
 * The problems of a run, with one card for the same problem on several hosts. If the run can be resumed, the first card has the
 * resume button, or links to "Review changes" if the settings have changed since. A skippable step gets a skip button.
 */
export function RunProblems({
  store,
  problems,
  resume,
  resuming,
  review: reviewRoute,
  limits: timeoutSelector,
}: {
  readonly store: RunStore;
  readonly problems: readonly Problem[];
  /** Resumes the run, skipping the steps in `skip`; undefined if the run cannot be resumed. */
  readonly resume: ((skip: readonly string[]) => void) | undefined;
  readonly resuming: boolean;
  /** The page where changed settings are confirmed; undefined if they are still those of the run. */
  readonly review: Route | undefined;
  /** The timeout selector, shown if longer timeouts may help. */
  readonly limits: ReactNode;
}) {
  const messages = useMessages(runPageMessages);
  // a full disk fails every step on its host, and one cause may fail a step on every host
  const perHost = groupByKey(problems, (one) => (one.code === 'resource.disk-full' ? [one.host, one.code] : one)).map(
    ([first]) => first,
  );
  const severity = store.getState().status === 'success' ? 'warning' : 'blocker';
  const groups = groupByKey(perHost, (one) => ({ ...one, host: undefined }));
  const { visibleRows, filter, showMore } = useLongList(groups, { limit: initialCards });
  return (
    <section className="problems run-problems" aria-label={messages.problems} role="alert">
      {filter}
      {visibleRows.map((group, index) => {
        const [problem] = group;
        const hosts = [...new Set(group.flatMap(({ host }) => host ?? []))];
        const step = findStepWithProblem(store.getState(), problem);
        return (
          <ProblemCard key={`${index} ${problem.code} ${problem.host ?? ''}`} problem={problem} hosts={hosts} severity={severity}>
            {resume === undefined ? undefined : (
              <>
                {index === 0 &&
                  (reviewRoute === undefined ? (
                    <Button size="xs" loading={resuming} onClick={() => resume([])}>
                      {messages.resume}
                    </Button>
                  ) : (
                    <Button size="xs" component="a" href={routeToHash(reviewRoute)}>
                      {messages.review}
                    </Button>
                  ))}
                {index === 0 && reviewRoute === undefined && problems.some(mayBeTimeout) && timeoutSelector}
                <HostRemedy problem={problem} onResolved={() => (reviewRoute === undefined ? resume([]) : goTo(reviewRoute))} />
                {index === 0 && <SupportButton />}
                <QrButton problem={hosts.length > 1 ? { ...problem, host: hosts.slice(0, 5).join(' ') } : problem} />
                {step !== undefined && (
                  <SkipStep
                    step={step}
                    similarSteps={failedStepsOfSameKind(store.getState(), step)}
                    skip={resume}
                    busy={resuming}
                  />
                )}
              </>
            )}
          </ProblemCard>
        );
      })}
      {showMore}
    </section>
  );
}
