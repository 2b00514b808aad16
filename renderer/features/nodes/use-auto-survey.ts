import { useEffect, useRef } from 'react';
import type { NeededSecret } from '../../../shared/spec/draft/secret-names.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import type { FieldProblems } from './field-problems.ts';
import { findConnectableNodes } from './connectable.ts';

/** The pause after typing before hosts are connected. */
const debounceMs = 1800;

/**
 * Surveys nodes (logs in and gathers facts, read-only) as soon as their address and login are complete, one survey at a time.
 * A failed node is tried again on request or after a change.
 */
export function useAutoSurvey(
  errors: FieldProblems,
  requiredSecrets: readonly NeededSecret[],
  storedSecrets: ReadonlySet<string>,
  survey: (only: readonly string[]) => void,
): void {
  const nodes = useCluster((state) => state.draft.nodes);
  const hosts = useCluster((state) => state.hosts);
  const surveying = useCluster((state) => state.surveying);
  // The hosts of a deployed cluster are only contacted on request.
  const isNew = useCluster((state) => state.summary.run === undefined);
  const connectableNames =
    isNew && !surveying ? findConnectableNodes(nodes, hosts, errors, requiredSecrets, storedSecrets).join('\n') : '';
  const surveyRef = useRef(survey);
  useEffect(() => {
    surveyRef.current = survey;
  });
  useEffect(() => {
    if (connectableNames === '') return undefined;
    const timer = setTimeout(() => surveyRef.current(connectableNames.split('\n')), debounceMs);
    return () => clearTimeout(timer);
  }, [connectableNames, nodes]);
}
