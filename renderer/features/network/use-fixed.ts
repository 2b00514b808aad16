import { changeableOf } from '../../../shared/cluster/changeable.ts';
import { pathOfField } from '../../../shared/spec/draft/place.ts';
import { fieldWords } from '../../locales/fields.ts';
import { useWords } from '../../locales/language.tsx';
import { useCluster } from '../../store/use-cluster.tsx';

/** How a field is marked whose value a deployed cluster keeps, whatever is entered. */
export interface Fixed {
  readonly description?: string;
  readonly classNames?: { readonly input: string };
}

/** Marks fields, by their paths in the draft, that cannot be changed once the cluster is deployed. */
export function useFixed(): (at: string) => Fixed {
  const words = useWords(fieldWords);
  const stands = useCluster(({ summary }) => summary.stands);
  return (at) => {
    const rule = changeableOf({ path: pathOfField(at), node: undefined });
    return rule === 'never' || rule === 'not-yet'
      ? { description: words.fixed, ...(stands && { classNames: { input: 'fixed' } }) }
      : {};
  };
}
