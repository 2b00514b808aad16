import { Select } from '@mantine/core';
import { useState } from 'react';
import type { PlannedStep } from '../../../shared/contract/plans.ts';
import { kindNamed } from '../../../shared/plan/resources/kind-of.ts';
import { differenceWords, resourceWords } from '../../../shared/plan/resources/words.ts';
import { changesByHost } from '../../../shared/reports/runbook/markdown.ts';
import { runbookWords } from '../../../shared/reports/runbook/markdown-words.ts';
import { commandLine } from '../../../shared/model/text/shell-words.ts';
import { wordsOf } from '../../../shared/operations/step-kinds.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { shared } from '../../locales/shared.ts';
import { steps as dictionary } from '../../locales/steps.ts';
import type { Some } from '../../components/same.ts';
import { type HostSteps, namesOf } from './alike-hosts.ts';

/**
 * What a run does on hosts that are alike, shown for one of them: its steps with each change line by line, what else is affected,
 * and how to undo it. What is up to date already is folded.
 */
export function HostPlan({ hosts }: { readonly hosts: Some<HostSteps> }) {
  const words = useWords(dictionary);
  const language = useLanguage();
  const common = useWords(shared);
  const told = runbookWords[language];
  const names = namesOf(hosts);
  const [first] = hosts;
  const [chosen, choose] = useState(names[0] ?? '');
  const steps = hosts.find(([{ host }]) => host === chosen) ?? first;
  const open = steps.filter(({ satisfied }) => !satisfied);
  const done = steps.filter(({ satisfied }) => satisfied);
  const [changed] = changesByHost(steps, language);
  const title = names.length === 1 ? first[0].host : `${names[0] ?? ''} … ${names.at(-1) ?? ''}`;
  return (
    <section className="panel" aria-label={title}>
      <div className="title">
        <h2 className="mono">{title}</h2>
        <span className="buttons">
          {names.length > 1 && (
            <Select
              size="xs"
              aria-label={words.shownHost}
              value={steps[0].host}
              data={names}
              searchable
              limit={40}
              allowDeselect={false}
              onChange={(host) => choose(host ?? first[0].host)}
            />
          )}
          {names.length > 1 && <span className="chip number">{common.hosts(names.length)}</span>}
          <span className={open.length === 0 ? 'chip ok' : 'quiet'}>
            {open.length === 0 ? words.asItShould : words.hostSum(...countOf(open))}
          </span>
        </span>
      </div>
      {open.length > 0 && <Steps steps={open} />}
      {done.length > 0 && (
        <details className="disclosure done">
          <summary>{words.upToDate(done.length)}</summary>
          <Steps steps={done} />
        </details>
      )}
      {changed && (
        <div className="undo">
          <dl>
            <dt>{told.services}</dt>
            <dd className={changed.services.length > 0 ? 'mono' : undefined}>{changed.services.join(', ') || told.noServices}</dd>
          </dl>
          <details className="disclosure">
            <summary>{told.undo}</summary>
            <ul>
              {changed.undo.map((line) => (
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

/** Its changes may have thousands of lines, so they are only drawn when it is unfolded. */
function Step({ step }: { readonly step: PlannedStep }) {
  const language = useLanguage();
  const [unfolded, setUnfolded] = useState(false);
  return (
    <li>
      <details className="disclosure" onToggle={({ currentTarget }) => setUnfolded(currentTarget.open)}>
        <summary>
          <span className="step">{wordsOf(step.title, language)}</span>
          <span className="buttons">
            <HowMuch step={step} />
          </span>
        </summary>
        {unfolded &&
          step.changes.map((change) => <Change key={`${change.what} ${change.argv?.join(' ') ?? ''}`} change={change} />)}
      </details>
    </li>
  );
}

/** The number of changes in a step; irreversible ones are marked. */
function HowMuch({ step: { risk, satisfied, changes } }: { readonly step: PlannedStep }) {
  const words = useWords(dictionary);
  const { risk: risks } = runbookWords[useLanguage()];
  if (satisfied) return <span className="chip ok">{words.asItShould}</span>;
  if (risk === 'read-only') return <span className="quiet">{risks[risk]}</span>;
  return (
    <>
      {risk === 'irreversible' && <span className="chip warn">{risks[risk]}</span>}
      <span className="quiet number">{words.hostSum(...countOf([{ changes }]))}</span>
    </>
  );
}

/** The number of changes and of commands; tests do not count as changes. */
export function countOf(steps: readonly Pick<PlannedStep, 'changes'>[]): [changes: number, commands: number] {
  const changes = steps.flatMap((step) => step.changes).filter(({ kind }) => !kindNamed(kind)?.isTest);
  const commands = changes.filter(({ argv }) => argv !== undefined).length;
  return [changes.length - commands, commands];
}

/** A resource and its differences. */
function Change({ change: { what, argv, differences } }: { readonly change: PlannedStep['changes'][number] }) {
  const language = useLanguage();
  return (
    <div className="change">
      <code>{resourceWords(what, language)}</code>
      {argv !== undefined && <pre className="listing">{commandLine(argv)}</pre>}
      {differences.length > 0 && (
        <pre className="listing diff" tabIndex={0}>
          {differences
            .flatMap((text) => text.split('\n'))
            .map((line, index) => (
              <span key={index} className={line.startsWith('+') ? 'added' : line.startsWith('-') ? 'removed' : undefined}>
                {differenceWords(line, language)}
                {'\n'}
              </span>
            ))}
        </pre>
      )}
    </div>
  );
}
