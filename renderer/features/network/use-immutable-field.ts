import { findChangePolicy } from '../../../shared/cluster/mutability.ts';
import { pathOfField } from '../../../shared/spec/draft/field-location.ts';
import { fieldMessages } from '../../locales/fields.ts';
import { useMessages } from '../../locales/language.tsx';
import { useIsDeployed } from '../../store/use-cluster.tsx';

/** The input props that mark a field as immutable after the deployment. */
export interface ImmutableFieldProps {
  /** The tag beside the label, which leaves the description to the field's own hint. */
  readonly labelProps?: { readonly 'data-tag': string };
  readonly 'aria-description'?: string;
  readonly classNames?: { readonly input: string };
}

/** Marks fields, by their paths in the draft, that cannot be changed once the cluster is deployed. */
export function useImmutableFieldProps(): (fieldPath: string) => ImmutableFieldProps {
  const messages = useMessages(fieldMessages);
  const isDeployed = useIsDeployed();
  return (fieldPath) => {
    const rule = findChangePolicy({ path: pathOfField(fieldPath), node: undefined });
    const isChangeUnsupported = rule === 'not-yet';
    return rule === 'never' || isChangeUnsupported
      ? {
          labelProps: { 'data-tag': messages.immutableTag },
          'aria-description': messages.immutable,
          ...(isDeployed && { classNames: { input: 'fixed' } }),
        }
      : {};
  };
}
