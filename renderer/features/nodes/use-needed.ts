import { useMemo } from 'react';
import { secretNames, type NeededSecret } from '../../../shared/spec/draft/secret-names.ts';
import { useDraft } from '../../store/use-cluster.tsx';

/** The secrets that the draft needs; computed again only if a login changes, not with every cell. */
export function useNeeded(): readonly NeededSecret[] {
  const draft = useDraft((whole) => whole);
  return useMemo(() => secretNames(draft), [draft]);
}
