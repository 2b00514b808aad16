import { useEffect, useRef } from 'react';
import type { NeededSecret } from '../../../shared/spec/draft/secret-names.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import type { FieldProblems } from './field-problems.ts';
import { reachable } from './reachable.ts';

/** The pause after typing before hosts are connected. */
const patienceMs = 1800;

/**
 * Connects to nodes as soon as they have everything that is needed, one survey after the other. A failed node is tried again on
 * request or after a change.
 */
export function useAutoSurvey(
  wrong: FieldProblems,
  needed: readonly NeededSecret[],
  kept: ReadonlySet<string>,
  survey: (only: readonly string[]) => void,
): void {
  const nodes = useCluster((state) => state.draft.nodes);
  const hosts = useCluster((state) => state.hosts);
  const surveying = useCluster((state) => state.surveying);
  // The hosts of a deployed cluster are only contacted on request.
  const isNew = useCluster((state) => state.summary.run === undefined);
  const ready = isNew && !surveying ? reachable(nodes, hosts, wrong, needed, kept).join('\n') : '';
  const latest = useRef(survey);
  useEffect(() => {
    latest.current = survey;
  });
  useEffect(() => {
    if (ready === '') return undefined;
    const timer = setTimeout(() => latest.current(ready.split('\n')), patienceMs);
    return () => clearTimeout(timer);
  }, [ready, nodes]);
}
