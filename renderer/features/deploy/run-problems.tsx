import { Button } from '@mantine/core';
import type { ReactNode } from 'react';
import type { Problem } from '../../../shared/problems/problem.ts';
import { mayBeSlowness } from '../../../shared/problems/slow-hosts.ts';
import { failedLike, stepOfProblem } from '../../../shared/operations/run/selectors.ts';
import { HostRemedy } from '../../components/host-remedy.tsx';
import { useLongList } from '../../components/long-list.tsx';
import { ProblemCard } from '../../components/problem-card.tsx';
import { same } from '../../components/same.ts';
import { SupportButton } from '../../components/support-button.tsx';
import { deploy } from '../../locales/deploy.ts';
import { useWords } from '../../locales/language.tsx';
import { hashOf, type Route } from '../../router/route.ts';
import { goTo } from '../../router/use-route.tsx';
import { QrButton } from './qr-button.tsx';
import { SkipStep } from './skip-step.tsx';
import type { RunStore } from './use-run.ts';

/** The number of cards that are shown at first. */
const most = 3;

/**
 * The problems of a run, one card for all hosts with the same. If the run can be continued, the first card has that button, or leads to *Confirm* where
 * settings were changed since; a step that may be skipped has its own button.
 */
export function RunProblems({
  store,
  problems,
  resume,
  resuming,
  review,
  limits,
}: {
  readonly store: RunStore;
  readonly problems: readonly Problem[];
  /** Continues the run without these steps. */
  readonly resume: ((skip: readonly string[]) => void) | undefined;
  readonly resuming: boolean;
  /** The page where changed settings are confirmed; undefined if they are still those of the run. */
  readonly review: Route | undefined;
  /** The choice of time limits, shown where longer ones may help. */
  readonly limits: ReactNode;
}) {
  const words = useWords(deploy);
  // a full disk fails every step on its host, and one cause may fail a step on every host
  const ofHosts = same(problems, (one) => (one.code === 'resource.disk-full' ? [one.host, one.code] : one)).map(
    ([first]) => first,
  );
  const different = same(ofHosts, (one) => ({ ...one, host: undefined }));
  const { shown, filter, more } = useLongList(different, { first: most });
  return (
    <section className="problems run-problems" aria-label={words.problems} role="alert">
      {filter}
      {shown.map((alike, index) => {
        const [problem] = alike;
        const hosts = [...new Set(alike.flatMap(({ host }) => host ?? []))];
        const step = stepOfProblem(store.getState(), problem);
        return (
          <ProblemCard key={`${index} ${problem.code} ${problem.host ?? ''}`} problem={problem} hosts={hosts}>
            {resume === undefined ? undefined : (
              <>
                {index === 0 &&
                  (review === undefined ? (
                    <Button size="xs" loading={resuming} onClick={() => resume([])}>
                      {words.resume}
                    </Button>
                  ) : (
                    <Button size="xs" component="a" href={hashOf(review)}>
                      {words.review}
                    </Button>
                  ))}
                {index === 0 && review === undefined && problems.some(mayBeSlowness) && limits}
                <HostRemedy problem={problem} mended={() => (review === undefined ? resume([]) : goTo(review))} />
                {index === 0 && <SupportButton />}
                <QrButton problem={hosts.length > 1 ? { ...problem, host: hosts.slice(0, 5).join(' ') } : problem} />
                {step !== undefined && (
                  <SkipStep step={step} alike={failedLike(store.getState(), step)} skip={resume} busy={resuming} />
                )}
              </>
            )}
          </ProblemCard>
        );
      })}
      {more}
    </section>
  );
}
