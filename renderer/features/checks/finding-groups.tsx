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
import { nameOfCheck, urgencyOf } from './results.ts';

/** Finding cards under their group headings. A long list shows blockers first, and can be filtered by host or text. */
export function FindingGroups({
  groups,
  grouping,
  ...actions
}: { readonly groups: readonly Group[]; readonly grouping: Grouping } & Omit<ComponentProps<typeof FindingCard>, 'alike'>) {
  const messages = useWords(steps);
  const checksLabels = useWords(checksWords);
  const language = useLanguage();
  const accepted = useAccepted();
  const groupLabel = (group: string) =>
    grouping === 'check'
      ? nameOfCheck(group, language)
      : grouping === 'host'
        ? group === ''
          ? messages.everywhere
          : group
        : group === 'blocker' || group === 'warning' || group === 'accepted'
          ? checksLabels.groups[group]
          : group;
  const {
    shown: visibleRows,
    filter,
    more: showMore,
  } = useLongList(
    groups.flatMap((group) => group.cards.map((card) => ({ group, card }))),
    {
      textOf: ({ group, card }) =>
        textIn([
          groupLabel(group.name),
          explainInWindow(card[0].problem, language),
          card.map(({ problem }) => [problem.code, problem.host]),
        ]),
      urgency: ({ card }) => urgencyOf(weightOf(card[0], accepted)),
    },
  );
  return (
    <>
      {filter}
      {same(visibleRows, ({ group }) => [group.name]).map((rows) => {
        const { name, cards } = rows[0].group;
        return (
          <section key={name} className="problems" aria-label={groupLabel(name)}>
            <h2>
              {groupLabel(name)} <span className="chip number">{cards.length}</span>
            </h2>
            {rows.map(({ card }) => (
              <FindingCard key={`${card[0].check} ${problemKey(card[0].problem)}`} alike={card} {...actions} />
            ))}
          </section>
        );
      })}
      {showMore}
    </>
  );
}

const problemKey = (problem: Problem): string => JSON.stringify([problem.code, problem.host, problem.params]);
