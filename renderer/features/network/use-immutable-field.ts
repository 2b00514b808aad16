import { findChangePolicy } from '../../../shared/cluster/mutability.ts';
import { endpointChoices, findChoice } from '../../../shared/components/chosen.ts';
import { pathOfField } from '../../../shared/spec/draft/field-location.ts';
import { fieldMessages } from '../../locales/fields.ts';
import { useMessages } from '../../locales/language.tsx';
import { useCluster, useIsDeployed } from '../../store/use-cluster.tsx';

/** The input props that mark a field as immutable after the deployment. */
export interface ImmutableFieldProps {
  /** The tag beside the label, which leaves the description to the field's own hint. */
  readonly labelProps?: { readonly 'data-tag': string };
  readonly 'aria-description'?: string;
  readonly classNames?: { readonly input: string };
}

/** Tells the settings that a move can change, by their paths in the spec. An endpoint with hosts of its own cannot be moved. */
export function useIsChangedByMove(): (path: string) => boolean {
  const { extraHosts } = findChoice(
    endpointChoices,
    useCluster(({ record, draft }) => (record?.spec ?? draft).endpoint.kind),
  );
  return (path) => !extraHosts && (path === 'endpoint.address' || path === 'endpoint.kind');
}

/** Marks fields, by their paths in the draft, that an apply cannot change once the cluster is deployed. */
export function useImmutableFieldProps(): (fieldPath: string) => ImmutableFieldProps {
  const messages = useMessages(fieldMessages);
  const isDeployed = useIsDeployed();
  const isChangedByMove = useIsChangedByMove();
  return (fieldPath) => {
    const path = pathOfField(fieldPath);
    const rule = findChangePolicy({ path, node: undefined });
    const isMovable = isChangedByMove(path);
    const isChangeUnsupported = rule === 'not-yet';
    return rule === 'never' || isChangeUnsupported
      ? {
          labelProps: { 'data-tag': isMovable ? messages.movableTag : messages.immutableTag },
          'aria-description': isMovable ? messages.movable : messages.immutable,
          ...(isDeployed && { classNames: { input: 'fixed' } }),
        }
      : {};
  };
}
