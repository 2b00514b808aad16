import { Checkbox } from '@mantine/core';
import { Panel } from '../../components/panel.tsx';
import { useWords } from '../../locales/language.tsx';
import { nodesWords } from '../../locales/nodes.ts';
import { useDraft, useEdit } from '../../store/use-cluster.tsx';
import { AccessFields, BastionFields, emptyHop, type Kept } from './access-fields.tsx';
import type { FieldProblems } from './field-problems.ts';
import { useNeeded } from './secret-input.tsx';

/** The login for all nodes without their own, and the bastion. */
export function CommonLogin({ kept: storedSecrets, wrong: errors }: { readonly kept: Kept; readonly wrong: FieldProblems }) {
  const messages = useWords(nodesWords);
  const edit = useEdit();
  const access = useDraft((draft) => draft.access);
  const bastion = useDraft((draft) => draft.bastion);
  const requiredSecrets = useNeeded();
  const secretsFor = (field: string) =>
    requiredSecrets.filter(({ place }) => place.node === undefined && place.field.startsWith(`${field}.`));
  return (
    <Panel
      title={messages.login}
      aside={
        <Checkbox
          label={messages.bastion}
          description={messages.bastionHint}
          data-field="bastion"
          checked={bastion !== undefined}
          onChange={({ currentTarget: { checked } }) =>
            edit((draft) => ({
              ...draft,
              bastion: checked ? emptyHop : undefined,
            }))
          }
        />
      }
    >
      <AccessFields
        access={access}
        change={(to) => edit((draft) => ({ ...draft, access: to }))}
        secrets={secretsFor('access')}
        kept={storedSecrets}
        wrong={errors}
        at="access"
      />
      {bastion && (
        <BastionFields
          bastion={bastion}
          change={(to) => edit((draft) => ({ ...draft, bastion: to }))}
          secrets={secretsFor('bastion')}
          kept={storedSecrets}
          wrong={errors}
        />
      )}
    </Panel>
  );
}
