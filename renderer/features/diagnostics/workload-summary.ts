import { type Failures, hasFailures } from '../../../shared/cluster/diagnostics/failures.ts';
import type { ClusterStatus } from '../../../shared/cluster/status.ts';
import { useMessages } from '../../locales/language.tsx';
import { findHealthyApiMaster, useFailures } from './use-failures.ts';
import { diagnosticsMessages } from './words.ts';

export interface WorkloadSummary {
  readonly state: 'loading' | 'unknown' | 'failing' | 'ready';
  /** The pods come first. */
  readonly lines: readonly string[];
}

/** The state of the pods and claims of all namespaces, which the cluster's health does not cover. */
export function useWorkloadSummary(status: ClusterStatus | undefined): WorkloadSummary {
  const messages = useMessages(diagnosticsMessages).banner;
  const { failures, problems } = useFailures(status);
  const describe = ({ counts: { allPods, workloads, pods, claims, warnings } }: Failures): string[] => [
    pods > 0 ? messages.pods(pods, allPods) : messages.ready(allPods),
    ...(workloads > 0 ? [messages.workloads(workloads)] : []),
    ...(claims > 0 ? [messages.claims(claims)] : []),
    ...(warnings > 0 ? [messages.warnings(warnings)] : []),
  ];
  if (problems.length > 0 || (status && findHealthyApiMaster(status)) === undefined)
    return { state: 'unknown', lines: [messages.unknown] };
  if (failures === undefined) return { state: 'loading', lines: [messages.loading] };
  return { state: hasFailures(failures) ? 'failing' : 'ready', lines: describe(failures) };
}
