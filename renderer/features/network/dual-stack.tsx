import { Checkbox } from '@mantine/core';
import { useMemo } from 'react';
import { defaultIpv6Networks, withDualStack } from '../../../shared/spec/draft/dual-stack.ts';
import { formField } from '../../../shared/spec/form-fields.ts';
import { useLanguage } from '../../locales/language.tsx';
import { useCluster } from '../../store/use-cluster.tsx';
import type { DraftEditing } from '../nodes/field-problems.ts';
import { fieldError } from './field-error.ts';
import { SettingField } from './setting-field.tsx';
import { useImmutableFieldProps } from './use-immutable-field.ts';

/** The dual-stack switch and, while it is on, the IPv6 CIDRs. */
export function DualStack({ draft, edit, errors }: DraftEditing) {
  const language = useLanguage();
  const { draftField, label, hint } = formField('network.dualStack');
  const { labelProps, 'aria-description': immutable } = useImmutableFieldProps()(draftField);
  const recorded = useCluster(({ record }) => record?.spec);
  const isOn = draft.networkDualStack === true;
  const defaults = useMemo(() => (isOn ? defaultIpv6Networks(draft, recorded) : undefined), [isOn, draft, recorded]);
  return (
    <>
      <Checkbox
        className="whole-row"
        label={<span {...labelProps}>{label[language]}</span>}
        data-field={draftField}
        description={hint?.[language]}
        aria-description={immutable}
        error={fieldError(errors, draftField, language)}
        checked={isOn}
        onChange={({ currentTarget: { checked } }) => edit((previous) => withDualStack(previous, checked))}
      />
      {isOn &&
        (['podSubnet', 'serviceSubnet'] as const).map((key) => (
          <SettingField
            key={key}
            field={formField(`network.${key}V6`)}
            defaultValue={defaults?.[key]}
            draft={draft}
            edit={edit}
            errors={errors}
          />
        ))}
    </>
  );
}
