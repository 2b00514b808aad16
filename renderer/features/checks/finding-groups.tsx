import type { ComponentProps } from 'react';
import { explainForUi, type Problem } from '../../../shared/problems/problem.ts';
import { toSearchText } from '../../components/filter.ts';
import { useLongList } from '../../components/long-list.tsx';
import { groupByKey } from '../../components/group-by-key.ts';
import { checksMessages } from '../../locales/checks.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { wizardMessages } from '../../locales/wizard.ts';
import { useAccepted } from '../../store/accepted.ts';
import { FindingCard } from './finding-card.tsx';
import { type FindingGroup, type Grouping, effectiveSeverity } from './group-findings.ts';
import { checkLabel, resultUrgency } from './results.ts';

/** Finding cards under their group headings. A long list shows blockers first, and can be filtered by host or text. */
export function FindingGroups({
  groups,
  grouping,
  ...actions
}: { readonly groups: readonly FindingGroup[]; readonly grouping: Grouping } & Omit<
  ComponentProps<typeof FindingCard>,
  'group'
>) {
  const messages = useMessages(wizardMessages);
  const checksLabels = useMessages(checksMessages);
  const language = useLanguage();
  const accepted = useAccepted();
  const groupLabel = (group: string) =>
    grouping === 'check'
      ? checkLabel(group, language)
      : grouping === 'host'
        ? group === ''
          ? messages.siteWideGroup
          : group
        : group === 'blocker' || group === 'warning' || group === 'accepted'
          ? checksLabels.groups[group]
          : group;
  const { visibleRows, filter, showMore } = useLongList(
    groups.flatMap((group) => group.cards.map((card) => ({ group, card }))),
    {
      getSearchText: ({ group, card }) =>
        toSearchText([
          groupLabel(group.name),
          explainForUi(card[0].problem, language),
          card.map(({ problem }) => [problem.code, problem.host]),
        ]),
      urgency: ({ card }) => resultUrgency(effectiveSeverity(card[0], accepted)),
    },
  );
  return (
    <>
      {filter}
      {groupByKey(visibleRows, ({ group }) => [group.name]).map((rows) => {
        const { name, cards } = rows[0].group;
        return (
          <section key={name} className="problems" aria-label={groupLabel(name)}>
            <h2>
              {groupLabel(name)} <span className="chip number">{cards.length}</span>
            </h2>
            {rows.map(({ card }) => (
              <FindingCard key={`${card[0].check} ${problemKey(card[0].problem)}`} group={card} {...actions} />
            ))}
          </section>
        );
      })}
      {showMore}
    </>
  );
}

const problemKey = (problem: Problem): string => JSON.stringify([problem.code, problem.host, problem.params]);
