import { useEffect, useState } from 'react';
import type { Failures } from '../../../shared/cluster/diagnostics/failures.ts';
import type { ClusterStatus } from '../../../shared/cluster/status.ts';
import { mayRetry, type Problem } from '../../../shared/problems/problem.ts';
import { useStream } from '../../api/use-stream.ts';
import { useClusterStore } from '../../store/use-cluster.tsx';
import { useVisible } from '../../store/use-live-status.ts';

/** The first master whose API server answers. */
export const findHealthyApiMaster = ({ apiServers }: ClusterStatus): string | undefined =>
  apiServers.find(({ state }) => state === 'answers')?.host;

export interface LiveFailures {
  /** Undefined while unknown: an earlier result is dropped when the API stops answering. */
  readonly failures: Failures | undefined;
  readonly problems: readonly Problem[];
  readonly refresh: () => void;
}

const retryMs = 30_000;

/** Polls what is failing in the cluster, while the page is visible and an API server answers. */
export function useFailures(status: ClusterStatus | undefined): LiveFailures {
  const store = useClusterStore();
  const apiMaster = (status && findHealthyApiMaster(status)) ?? '';
  const [attempt, setAttempt] = useState(0);
  const [failures, setFailures] = useState<Failures | undefined>(undefined);
  const stream = useStream(
    useVisible() && apiMaster !== '' ? `${apiMaster} ${attempt}` : '',
    (engine, signal) => engine['diagnostics.failures']({ dir: store.getState().summary.dir, via: apiMaster }, signal),
    (item) => (item.type === 'question' ? store.getState().showQuestion(item.question) : setFailures(item.failures)),
  );
  const problems = stream.state === 'failed' ? stream.problems : undefined;
  if ((apiMaster === '' || problems !== undefined) && failures !== undefined) setFailures(undefined);
  const isUnknown = status !== undefined && (apiMaster === '' || problems !== undefined);
  useEffect(() => {
    // for the sidebar
    const { workloads = 0, pods = 0, claims = 0 } = failures?.counts ?? {};
    if (failures || isUnknown) store.setState({ failingWorkloads: workloads + pods + claims });
  }, [store, failures, isUnknown]);
  const refresh = () => setAttempt((previous) => previous + 1);
  useEffect(() => {
    if (problems?.every(mayRetry) !== true) return undefined;
    const timer = setTimeout(refresh, retryMs);
    return () => clearTimeout(timer);
  }, [problems]);
  return { failures, problems: problems ?? [], refresh };
}
