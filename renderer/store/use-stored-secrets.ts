import { useEffect } from 'react';
import { useCluster } from './use-cluster.tsx';

/** Returns the names of the secrets in the vault; undefined until they are known. Loaded on mount and by `refetch`. */
export function useStoredSecrets(): readonly [names: ReadonlySet<string> | undefined, refetch: () => void] {
  const storedSecrets = useCluster((state) => state.storedSecrets);
  const loadStoredSecrets = useCluster((state) => state.loadStoredSecrets);
  useEffect(() => {
    // the content of a locked vault is unknown
    loadStoredSecrets().catch(() => undefined);
  }, [loadStoredSecrets]);
  return [storedSecrets, () => void loadStoredSecrets().catch(() => undefined)];
}
