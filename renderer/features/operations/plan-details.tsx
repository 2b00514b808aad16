import { type ReactNode, useState } from 'react';
import type { OperationPlan } from '../../../shared/contract/operations.ts';
import { stepLabel } from '../../../shared/operations/step-kinds.ts';
import { stepTarget } from '../../../shared/operations/summary.ts';
import type { Problem, ProblemCode } from '../../../shared/problems/problem.ts';
import { groupByKey } from '../../components/group-by-key.ts';
import { useLongList } from '../../components/long-list.tsx';
import { ProblemCard } from '../../components/problem-card.tsx';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { operationDialogMessages } from '../../locales/operations.ts';

interface Props {
  readonly plan: OperationPlan;
  readonly foldedWarnings?: readonly ProblemCode[] | undefined;
}

/** The plan in an operation's dialog: notes and warnings, then the details and steps in collapsed sections. */
export function PlanDetails({ plan: { notes, warnings, steps }, foldedWarnings = [] }: Props) {
  const messages = useMessages(operationDialogMessages);
  const language = useLanguage();
  const problems = warnings.map(({ problem }) => problem);
  const collapsedProblems = problems.filter(({ code }) => foldedWarnings.includes(code));
  return (
    <>
      {notes.length > 0 && (
        <ul>
          {notes.map((note) => (
            <li key={note.en}>{note[language]}</li>
          ))}
        </ul>
      )}
      <Warnings problems={problems.filter((problem) => !collapsedProblems.includes(problem))} />
      {collapsedProblems.length > 0 && (
        <Collapsible summary={messages.details}>
          <Warnings problems={collapsedProblems} />
        </Collapsible>
      )}
      <Steps steps={steps.filter(({ satisfied }) => !satisfied)} total={steps.length} />
    </>
  );
}

/** One card for all hosts with the same warning. */
export const Warnings = ({ problems }: { readonly problems: readonly Problem[] }) =>
  groupByKey(problems, ({ code, params }) => [code, params]).map((group, index) => (
    <ProblemCard key={index} problem={group[0]} hosts={group.flatMap(({ host }) => host ?? [])} severity="warning" hidesCode />
  ));

/** A collapsible section whose content is rendered only while it is open. */
function Collapsible({
  summary,
  className = '',
  children,
}: {
  readonly summary: string;
  readonly className?: string;
  readonly children: ReactNode;
}) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details className={`disclosure fold ${className}`} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{summary}</summary>
      {isOpen && <div className="stack">{children}</div>}
    </details>
  );
}

/**
 * The pending steps, in a collapsed section.
 * @param total the number of all steps, including those that are up to date, as on the run's page
 */
export function Steps({ steps, total = steps.length }: { readonly steps: OperationPlan['steps']; readonly total?: number }) {
  const messages = useMessages(operationDialogMessages);
  const language = useLanguage();
  const { visibleRows, filter, showMore } = useLongList(steps, {
    getSearchText: ({ id, title }) => `${id} ${stepLabel(title, language)}`,
  });
  if (steps.length === 0) return <p role="status">{messages.nothing}</p>;
  return (
    <Collapsible summary={messages.stepCount(total)} className="folded-steps">
      {filter}
      <ol aria-label={messages.steps}>
        {visibleRows.map((step) => (
          <li key={step.id}>
            <span className="mono">{stepTarget(step)}</span> {stepLabel(step.title, language)}{' '}
            {step.risk === 'irreversible' && <span className="chip warn">{messages.irreversible}</span>}
          </li>
        ))}
      </ol>
      {showMore}
      {total > steps.length && <p className="quiet">{messages.unlistedSteps(total - steps.length)}</p>}
    </Collapsible>
  );
}
