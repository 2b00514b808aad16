import { Select } from '@mantine/core';
import { useState } from 'react';
import type { PlannedStep } from '../../../shared/contract/plans.ts';
import { findResourceKind } from '../../../shared/plan/resources/kind-of.ts';
import { translateDifference, translateResourceName } from '../../../shared/plan/resources/translate.ts';
import { changesByHost } from '../../../shared/reports/runbook/markdown.ts';
import { runbookMessages } from '../../../shared/reports/runbook/markdown-messages.ts';
import { commandLine } from '../../../shared/model/text/shell-quoting.ts';
import { stepLabel } from '../../../shared/operations/step-kinds.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { commonMessages } from '../../locales/shared.ts';
import { wizardMessages } from '../../locales/wizard.ts';
import type { NonEmptyGroup } from '../../components/group-by-key.ts';
import { type HostSteps, sortedHostNames } from './host-groups.ts';
import { formatNameList } from '../../locales/format.ts';

/**
 * The plan for a group of similar hosts, shown for one of them: its steps with their diffs, the affected services, and how to
 * undo it. Steps that are up to date are collapsed.
 */
export function HostPlan({ hosts }: { readonly hosts: NonEmptyGroup<HostSteps> }) {
  const messages = useMessages(wizardMessages);
  const language = useLanguage();
  const common = useMessages(commonMessages);
  const runbookLabels = runbookMessages[language];
  const names = sortedHostNames(hosts);
  const [first] = hosts;
  const [selectedHost, setSelectedHost] = useState(names[0] ?? '');
  const steps = hosts.find(([{ host }]) => host === selectedHost) ?? first;
  const pendingSteps = steps.filter(({ satisfied }) => !satisfied);
  const satisfiedSteps = steps.filter(({ satisfied }) => satisfied);
  const [impact] = changesByHost(steps, language);
  const title = formatNameList(names, language);
  return (
    <section className="panel" aria-label={title}>
      <div className="title">
        <h2 className="mono">{title}</h2>
        <span className="buttons">
          {names.length > 1 && (
            <Select
              size="xs"
              aria-label={messages.shownHost}
              value={steps[0].host}
              data={names}
              searchable
              limit={40}
              allowDeselect={false}
              onChange={(host) => setSelectedHost(host ?? first[0].host)}
            />
          )}
          {names.length > 1 && <span className="chip number">{common.hosts(names.length)}</span>}
          <span className={pendingSteps.length === 0 ? 'chip ok' : 'quiet'}>
            {pendingSteps.length === 0 ? messages.satisfied : messages.changeSummary(...countChanges(pendingSteps))}
          </span>
        </span>
      </div>
      {pendingSteps.length > 0 && <Steps steps={pendingSteps} />}
      {satisfiedSteps.length > 0 && (
        <details className="disclosure done">
          <summary>{messages.upToDate(satisfiedSteps.length)}</summary>
          <Steps steps={satisfiedSteps} />
        </details>
      )}
      {impact && (
        <div className="undo">
          <dl>
            <dt>{runbookLabels.services}</dt>
            <dd className={impact.services.length > 0 ? 'mono' : undefined}>
              {impact.services.join(', ') || runbookLabels.noServices}
            </dd>
          </dl>
          <details className="disclosure">
            <summary>{runbookLabels.undo}</summary>
            <ul>
              {impact.undo.map((line) => (
                <li key={line}>{line}</li>
              ))}
            </ul>
          </details>
        </div>
      )}
    </section>
  );
}

const Steps = ({ steps }: { readonly steps: readonly PlannedStep[] }) => (
  <ol className="planned">
    {steps.map((step) => (
      <Step key={step.id} step={step} />
    ))}
  </ol>
);

/** A step's changes may have thousands of lines, so they are only rendered when it is expanded. */
function Step({ step }: { readonly step: PlannedStep }) {
  const language = useLanguage();
  const [isExpanded, setExpanded] = useState(false);
  return (
    <li>
      <details className="disclosure" onToggle={({ currentTarget }) => setExpanded(currentTarget.open)}>
        <summary>
          <span className="step">{stepLabel(step.title, language)}</span>
          <span className="buttons">
            <ChangeCount step={step} />
          </span>
        </summary>
        {isExpanded &&
          step.changes.map((change) => <Change key={`${change.what} ${change.argv?.join(' ') ?? ''}`} change={change} />)}
      </details>
    </li>
  );
}

/** The number of changes in a step; irreversible ones are marked. */
function ChangeCount({ step: { risk, satisfied, changes } }: { readonly step: PlannedStep }) {
  const messages = useMessages(wizardMessages);
  const { risk: risks } = runbookMessages[useLanguage()];
  if (satisfied) return <span className="chip ok">{messages.satisfied}</span>;
  if (risk === 'read-only') return <span className="quiet">{risks[risk]}</span>;
  return (
    <>
      {risk === 'irreversible' && <span className="chip warn">{risks[risk]}</span>}
      <span className="quiet number">{messages.changeSummary(...countChanges([{ changes }]))}</span>
    </>
  );
}

/** Counts changes and commands; health checks are not counted. */
export function countChanges(steps: readonly Pick<PlannedStep, 'changes'>[]): [changes: number, commands: number] {
  const changes = steps.flatMap((step) => step.changes).filter(({ kind }) => !findResourceKind(kind)?.isTest);
  const commands = changes.filter(({ argv }) => argv !== undefined).length;
  return [changes.length - commands, commands];
}

/** A resource and its differences. */
function Change({ change: { what: resourceName, argv, differences } }: { readonly change: PlannedStep['changes'][number] }) {
  const language = useLanguage();
  return (
    <div className="change">
      <code>{translateResourceName(resourceName, language)}</code>
      {argv !== undefined && <pre className="listing">{commandLine(argv)}</pre>}
      {differences.length > 0 && (
        <pre className="listing diff" tabIndex={0}>
          {differences
            .flatMap((text) => text.split('\n'))
            .map((line, index) => (
              <span key={index} className={line.startsWith('+') ? 'added' : line.startsWith('-') ? 'removed' : undefined}>
                {translateDifference(line, language)}
                {'\n'}
              </span>
            ))}
        </pre>
      )}
    </div>
  );
}
