import { memo } from 'react';
import type { PlannedStep } from '../../../shared/contract/plans.ts';
import { estimateDuration } from '../../../shared/operations/time-left.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { ClusterOverview } from '../../components/handover-tables.tsx';
import { handoverMessages } from '../../locales/handover.ts';
import { useMessages } from '../../locales/language.tsx';
import { wizardMessages } from '../../locales/wizard.ts';
import { countChanges } from './host-plan.tsx';

/** A summary of the deployment: version, endpoint, nodes, number of changes and estimated duration. */
export const PlanSummary = memo(function PlanSummary({
  spec: { kubernetes, endpoint, nodes },
  steps,
  practice,
}: {
  readonly spec: ClusterSpec;
  readonly steps: readonly PlannedStep[];
  /** Whether the hosts are simulated, in which case no duration is estimated. */
  readonly practice: boolean;
}) {
  const messages = useMessages(wizardMessages);
  const handoverLabels = useMessages(handoverMessages);
  // a `satisfied` step is already up to date
  const pendingSteps = steps.filter(({ satisfied }) => !satisfied);
  const masters = nodes.filter(({ roles }) => roles.includes('master')).length;
  const minutes = Math.max(1, Math.round(estimateDuration(pendingSteps) / 60_000));
  return (
    <ClusterOverview
      facts={[
        [handoverLabels.kubernetes, kubernetes.version],
        [handoverLabels.endpoint, `${endpoint.address}:${endpoint.port}`],
        [handoverLabels.nodes, messages.nodeSummary(masters, nodes.length - masters)],
        [messages.changes, messages.changeSummary(...countChanges(pendingSteps))],
        ...(practice || pendingSteps.length === 0 ? [] : ([[messages.estimatedTime, messages.minutes(minutes)]] as const)),
      ]}
    />
  );
});
