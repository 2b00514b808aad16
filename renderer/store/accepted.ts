import { useMemo } from 'react';
import { acceptedFor } from '../../shared/preflight/accept.ts';
import type { Acceptance } from '../../shared/spec/draft/draft.ts';
import type { ClusterState } from './cluster.ts';
import { useCluster } from './use-cluster.tsx';

/** The preflight blockers that the user has accepted for the current bundle; empty without a bundle. */
export const currentAcceptances = ({ draft, bundle }: Pick<ClusterState, 'draft' | 'bundle'>): readonly Acceptance[] =>
  bundle.state === 'open' ? acceptedFor(bundle.digest, draft.accepted) : [];

/** `currentAcceptances` for the open cluster. */
export function useAccepted(): readonly Acceptance[] {
  const draft = useCluster((state) => state.draft);
  const bundle = useCluster((state) => state.bundle);
  return useMemo(() => currentAcceptances({ draft, bundle }), [draft, bundle]);
}
