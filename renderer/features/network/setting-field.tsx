import { Checkbox, Select } from '@mantine/core';
import { isChecked, textOf, withChecked, withValue } from '../../../shared/spec/draft/form-values.ts';
import type { FormField } from '../../../shared/spec/form-fields.ts';
import { useLanguage } from '../../locales/language.tsx';
import type { DraftEditing } from './draft-editing.ts';
import { DraftText } from './draft-text.tsx';
import { fieldError } from './field-error.ts';
import { useFixed } from './use-fixed.ts';

/** Whether a setting is shown as a checkbox, which takes a whole row. */
export const isCheckbox = ({ type, checked }: FormField): boolean => type === 'boolean' || checked !== undefined;

/** The control of a setting, generated from its schema entry. */
export function SettingField({
  field,
  usual = field.usual,
  draft,
  edit,
  wrong,
}: DraftEditing & {
  readonly field: FormField;
  /** The default to show, if it depends on another setting. */
  readonly usual?: string | undefined;
}) {
  const language = useLanguage();
  const { draftField: at, type, choices, choiceLabels } = field;
  const fixed = useFixed()(at);
  const [label, hint] = [field.label[language], field.hint?.[language]];
  const change = (value: string) => edit((held) => withValue(held, field, value));
  if (isCheckbox(field))
    return (
      <Checkbox
        label={label}
        data-field={at}
        description={fixed.description ?? hint}
        error={fieldError(wrong, at, language)}
        checked={isChecked(draft, field)}
        onChange={({ currentTarget: { checked } }) => edit((held) => withChecked(held, field, checked))}
      />
    );
  if (type === 'choice')
    return (
      <Select
        label={label}
        data-field={at}
        description={hint}
        value={textOf(draft, field) || usual}
        data={choices.map((value) => ({ value, label: choiceLabels?.[value]?.[language] ?? value }))}
        error={fieldError(wrong, at, language)}
        onChange={(value) => change(value ?? usual)}
        {...fixed}
      />
    );
  return (
    <DraftText
      label={label}
      {...(hint !== undefined && { hint })}
      usual={usual}
      value={textOf(draft, field)}
      wrong={wrong}
      at={at}
      change={change}
    />
  );
}

/** The controls of several settings. */
export const SettingFields = ({ fields, ...editing }: DraftEditing & { readonly fields: readonly FormField[] }) =>
  fields.map((field) => <SettingField key={field.path} field={field} {...editing} />);
