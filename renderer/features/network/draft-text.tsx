import { TextInput } from '@mantine/core';
import { useState } from 'react';
import { fieldMessages } from '../../locales/fields.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import type { FieldProblems } from '../nodes/field-problems.ts';
import { fieldError, isMissing } from './field-error.ts';
import { useImmutableFieldProps } from './use-immutable-field.ts';

/**
 * A text input bound to a draft field. Errors appear immediately, except "required", which appears on blur. The placeholder shows
 * the default.
 */
export function DraftText({
  label,
  hint,
  value,
  defaultValue = '',
  errors,
  fieldPath,
  extraError,
  change,
}: {
  readonly label: string;
  readonly hint?: string;
  readonly value: string;
  /** The default of an empty field. */
  readonly defaultValue?: string;
  readonly errors: FieldProblems;
  /** The field's path in the draft. */
  readonly fieldPath: string;
  /** An additional error that does not come from validating the draft. */
  readonly extraError?: string | undefined;
  readonly change: (to: string) => void;
}) {
  const messages = useMessages(fieldMessages);
  const language = useLanguage();
  const [touched, setTouched] = useState(false);
  const missing = isMissing(errors, fieldPath);
  const immutableProps = useImmutableFieldProps();
  return (
    <TextInput
      label={label}
      data-field={fieldPath}
      description={hint}
      inputWrapperOrder={['label', 'input', 'description', 'error']}
      value={value}
      placeholder={defaultValue}
      withAsterisk={missing}
      error={fieldError(errors, fieldPath, language) ?? (missing && touched ? messages.missing : extraError)}
      onBlur={() => setTouched(true)}
      onChange={(event) => change(event.currentTarget.value)}
      {...immutableProps(fieldPath)}
    />
  );
}
