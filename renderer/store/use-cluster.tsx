import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import type { Draft } from '../../shared/spec/draft/draft.ts';
import type { ClusterState, ClusterStore } from './cluster.ts';

export const ClusterContext = createContext<ClusterStore | undefined>(undefined);

/** The store of the open cluster, for use outside of rendering. */
export function useClusterStore(): ClusterStore {
  const store = useContext(ClusterContext);
  if (store === undefined) throw new Error('useClusterStore was called outside of a ClusterContext provider');
  return store;
}

/** A part of the store; the component is rendered again when it changes. */
export const useCluster = <T,>(selector: (state: ClusterState) => T): T => useStore(useClusterStore(), selector);

/** Whether the open cluster has been deployed. */
export const useIsDeployed = (): boolean => useCluster(({ summary: { stands: isDeployed } }) => isDeployed);

/** Whether another tool installed the open cluster. */
export const useIsAdopted = (): boolean => useCluster(({ summary }) => summary.adopted === true);

/** A part of the draft, the wizard's input. */
export const useDraft = <T,>(selector: (draft: Draft) => T): T => useCluster((state) => selector(state.draft));

/** Changes the draft: `edit((draft) => ({ ...draft, name }))`. */
export const useEdit = (): ClusterState['edit'] => useCluster((state) => state.edit);

/** Opens the dialog of an operation; undefined while a run is in progress, since a cluster has one at a time. */
export const useOpenDialog = (): ClusterState['openDialog'] | undefined =>
  useCluster(({ openDialog, summary }) => (summary.stage === 'running' ? undefined : openDialog));
