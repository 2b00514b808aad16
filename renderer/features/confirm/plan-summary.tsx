import { memo, useState } from 'react';
import type { PlannedStep } from '../../../shared/contract/plans.ts';
import type { Finding } from '../../../shared/preflight/check.ts';
import { checkEndOfLife } from '../../../shared/problems/end-of-life.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { ClusterOverview } from '../../components/handover-tables.tsx';
import { handoverMessages } from '../../locales/handover.ts';
import { useMessages } from '../../locales/language.tsx';
import { wizardMessages } from '../../locales/wizard.ts';
import { countChanges } from './host-plan.tsx';

/** A summary of the deployment: version, endpoint, nodes, number of changes and the result of the preflight checks. */
export const PlanSummary = memo(function PlanSummary({
  spec: { kubernetes, endpoint, nodes },
  steps,
  warnings,
}: {
  readonly spec: ClusterSpec;
  readonly steps: readonly PlannedStep[];
  /** Warnings and accepted blockers. A plan exists only if there is no other blocker. */
  readonly warnings: readonly Finding[];
}) {
  const messages = useMessages(wizardMessages);
  const handoverLabels = useMessages(handoverMessages);
  // a `satisfied` step is already up to date
  const pendingSteps = steps.filter(({ satisfied }) => !satisfied);
  const masters = nodes.filter(({ roles }) => roles.includes('master')).length;
  const etcdHosts = nodes.filter(({ roles }) => roles.includes('etcd') && !roles.includes('master')).length;
  const accepted = warnings.filter(({ severity }) => severity === 'blocker').length;
  const [now] = useState(() => new Date());
  // as the checks' page counts them
  const warningCount = warnings.length - accepted + (checkEndOfLife(kubernetes.version, now) ? 1 : 0);
  const preflight = [
    ...(warningCount + accepted === 0 ? [messages.preflightPassed] : []),
    ...(warningCount > 0 ? [messages.warnings(warningCount)] : []),
    ...(accepted > 0 ? [messages.acceptedCount(accepted)] : []),
  ];
  return (
    <ClusterOverview
      facts={[
        [handoverLabels.kubernetes, kubernetes.version],
        [handoverLabels.endpoint, `${endpoint.address}:${endpoint.port}`],
        [handoverLabels.nodes, messages.nodeSummary(masters, etcdHosts, nodes.length - masters - etcdHosts)],
        [messages.changes, messages.changeSummary(...countChanges(pendingSteps))],
        [messages.preflight, <span key="result">{preflight.join(' · ')}</span>],
      ]}
    />
  );
});
