import { Checkbox } from '@mantine/core';
import { Panel } from '../../components/panel.tsx';
import { useMessages } from '../../locales/language.tsx';
import { nodesMessages } from '../../locales/nodes.ts';
import { useDraft, useEdit } from '../../store/use-cluster.tsx';
import { AccessFields, BastionFields, emptyHop, type StoredSecrets } from './access-fields.tsx';
import type { FieldProblems } from './field-problems.ts';
import { useRequiredSecrets } from './secret-input.tsx';

/** The login for all nodes without their own, and the bastion. */
export function CommonLogin({
  storedSecrets,
  errors,
}: {
  readonly storedSecrets: StoredSecrets;
  readonly errors: FieldProblems;
}) {
  const messages = useMessages(nodesMessages);
  const edit = useEdit();
  const access = useDraft((draft) => draft.access);
  const bastion = useDraft((draft) => draft.bastion);
  const requiredSecrets = useRequiredSecrets();
  const secretsFor = (field: string) =>
    requiredSecrets.filter(({ location }) => location.node === undefined && location.field.startsWith(`${field}.`));
  return (
    <Panel
      title={messages.login}
      headerExtra={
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
        storedSecrets={storedSecrets}
        errors={errors}
        pathPrefix="access"
      />
      {bastion && (
        <BastionFields
          bastion={bastion}
          change={(to) => edit((draft) => ({ ...draft, bastion: to }))}
          secrets={secretsFor('bastion')}
          storedSecrets={storedSecrets}
          errors={errors}
        />
      )}
    </Panel>
  );
}
