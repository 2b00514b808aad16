import { changeableOf } from '../../../shared/cluster/changeable.ts';
import { pathOfField } from '../../../shared/spec/draft/place.ts';
import { fieldWords } from '../../locales/fields.ts';
import { useWords } from '../../locales/language.tsx';
import { useCluster } from '../../store/use-cluster.tsx';

/** The input props that mark a field as immutable after the deployment. */
export interface Fixed {
  readonly description?: string;
  readonly classNames?: { readonly input: string };
}

/** Marks fields, by their paths in the draft, that cannot be changed once the cluster is deployed. */
export function useFixed(): (fieldPath: string) => Fixed {
  const messages = useWords(fieldWords);
  const isDeployed = useCluster(({ summary }) => summary.stands);
  return (fieldPath) => {
    const rule = changeableOf({ path: pathOfField(fieldPath), node: undefined });
    return rule === 'never' || rule === 'not-yet'
      ? { description: messages.immutable, ...(isDeployed && { classNames: { input: 'fixed' } }) }
      : {};
  };
}
