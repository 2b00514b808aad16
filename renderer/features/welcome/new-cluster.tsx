import { Button, TextInput } from '@mantine/core';
import { useId, useState, type SubmitEvent } from 'react';
import type { Draft } from '../../../shared/spec/draft/draft.ts';
import { useAction } from '../../api/use-action.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { useMessages } from '../../locales/language.tsx';
import { welcomeMessages } from '../../locales/welcome.ts';
import type { StepName } from '../../router/route.ts';
import { goTo } from '../../router/use-route.tsx';
import { parseClusterName } from './cluster-name.ts';

/** A form that asks for a cluster name, creates the workspace (the cluster's local folder), and opens the wizard. */
export function NewCluster({
  title,
  lead,
  label,
  submitLabel,
  firstStep,
  purpose,
  bundle,
  existingNames = [],
  isPrimary = true,
}: {
  readonly title: string;
  readonly lead: string;
  readonly label: string;
  readonly submitLabel: string;
  /** The first step to open. */
  readonly firstStep: StepName;
  readonly purpose?: Draft['purpose'];
  /** The path of the new cluster's bundle. */
  readonly bundle?: string | undefined;
  /** The names of other clusters. */
  readonly existingNames?: readonly string[];
  /** Whether the submit button is the screen's primary action. */
  readonly isPrimary?: boolean;
}) {
  const messages = useMessages(welcomeMessages);
  const heading = useId();
  const [name, setName] = useState('');
  const [isSubmitted, setSubmitted] = useState(false);
  const create = useAction(async (engine, signal, validName: string) => {
    const { dir } = await engine['clusters.create']({ name: validName, purpose, bundle }, signal);
    goTo({ page: 'cluster', dir, step: firstStep });
  });
  const normalised = parseClusterName(name);
  const isTaken = normalised !== undefined && existingNames.includes(normalised);
  const handleSubmit = (event: SubmitEvent) => {
    event.preventDefault();
    setSubmitted(true);
    if (normalised !== undefined && !isTaken) create.run(normalised);
  };
  return (
    <section className="panel choice deploy" aria-labelledby={heading}>
      <h2 id={heading}>{title}</h2>
      <p className="quiet">{lead}</p>
      <form onSubmit={handleSubmit}>
        <TextInput
          label={label}
          placeholder="prod"
          value={name}
          onChange={(event) => setName(event.currentTarget.value.trim().toLowerCase())}
          error={isTaken ? messages.nameTaken : isSubmitted && normalised === undefined ? messages.deployNameInvalid : undefined}
        />
        <Button type="submit" variant={isPrimary ? 'filled' : 'default'} loading={create.busy}>
          {submitLabel}
        </Button>
      </form>
      <ProblemList problems={create.problems} />
    </section>
  );
}
