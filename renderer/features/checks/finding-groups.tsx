import type { ComponentProps } from 'react';
import { explainInWindow, type Problem } from '../../../shared/problems/problem.ts';
import { textIn } from '../../components/filter.ts';
import { useLongList } from '../../components/long-list.tsx';
import { same } from '../../components/same.ts';
import { checksWords } from '../../locales/checks.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { steps } from '../../locales/steps.ts';
import { useAccepted } from '../../store/accepted.ts';
import { FindingCard } from './finding-card.tsx';
import { type Group, type Grouping, weightOf } from './group-findings.ts';
import { nameOfCheck } from './named-checks.ts';
import { urgencyOf } from './results.ts';

/** The cards of findings below the names of their groups. Of many, the blockers come first, and a filter finds hosts and words. */
export function FindingGroups({
  groups,
  grouping,
  ...actions
}: { readonly groups: readonly Group[]; readonly grouping: Grouping } & Omit<ComponentProps<typeof FindingCard>, 'alike'>) {
  const words = useWords(steps);
  const named = useWords(checksWords);
  const language = useLanguage();
  const accepted = useAccepted();
  const nameOf = (group: string) =>
    grouping === 'check'
      ? nameOfCheck(group, language)
      : grouping === 'host'
        ? group === ''
          ? words.everywhere
          : group
        : group === 'blocker' || group === 'warning' || group === 'accepted'
          ? named.groups[group]
          : group;
  const { shown, filter, more } = useLongList(
    groups.flatMap((group) => group.cards.map((card) => ({ group, card }))),
    {
      textOf: ({ group, card }) =>
        textIn([
          nameOf(group.name),
          explainInWindow(card[0].problem, language),
          card.map(({ problem }) => [problem.code, problem.host]),
        ]),
      urgency: ({ card }) => urgencyOf(weightOf(card[0], accepted)),
    },
  );
  return (
    <>
      {filter}
      {same(shown, ({ group }) => [group.name]).map((rows) => {
        const { name, cards } = rows[0].group;
        return (
          <section key={name} className="problems" aria-label={nameOf(name)}>
            <h2>
              {nameOf(name)} <span className="chip number">{cards.length}</span>
            </h2>
            {rows.map(({ card }) => (
              <FindingCard key={`${card[0].check} ${keyOf(card[0].problem)}`} alike={card} {...actions} />
            ))}
          </section>
        );
      })}
      {more}
    </>
  );
}

const keyOf = (problem: Problem): string => JSON.stringify([problem.code, problem.host, problem.params]);
