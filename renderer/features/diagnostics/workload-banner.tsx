import { Button } from '@mantine/core';
import { hasFailures } from '../../../shared/cluster/diagnostics/failures.ts';
import type { ClusterStatus } from '../../../shared/cluster/status.ts';
import { useMessages } from '../../locales/language.tsx';
import { routeToHash } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { findHealthyApiMaster, useFailures } from './use-failures.ts';
import { diagnosticsMessages } from './words.ts';

/** One line on the overview about the pods and claims of all namespaces, which the cluster's health does not cover. */
export function WorkloadBanner({ status }: { readonly status: ClusterStatus }) {
  const messages = useMessages(diagnosticsMessages).banner;
  const dir = useCluster(({ summary }) => summary.dir);
  const { failures, problems } = useFailures(status);
  const isUnknown = problems.length > 0 || findHealthyApiMaster(status) === undefined;
  const { allPods = 0, workloads = 0, pods = 0, claims = 0, warnings = 0 } = failures?.counts ?? {};
  const summary = [
    ...(workloads > 0 ? [messages.workloads(workloads)] : []),
    pods > 0 ? messages.pods(pods, allPods) : messages.ready(allPods),
    ...(claims > 0 ? [messages.claims(claims)] : []),
    ...(warnings > 0 ? [messages.warnings(warnings)] : []),
  ].join(' · ');
  return (
    <div className={`banner workloads ${isUnknown || (failures !== undefined && hasFailures(failures)) ? 'warn' : ''}`}>
      <span>
        <strong>{messages.title}</strong> · {isUnknown ? messages.unknown : failures ? summary : messages.loading}
      </span>
      <Button size="xs" variant="default" component="a" href={routeToHash({ page: 'cluster', dir, step: 'diagnostics' })}>
        {messages.open}
      </Button>
    </div>
  );
}
