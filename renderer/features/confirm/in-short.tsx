import { memo } from 'react';
import type { PlannedStep } from '../../../shared/contract/plans.ts';
import { usualTime } from '../../../shared/operations/time-left.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { ClusterOverview } from '../../components/hand-over-tables.tsx';
import { after } from '../../locales/after.ts';
import { useWords } from '../../locales/language.tsx';
import { steps as dictionary } from '../../locales/steps.ts';
import { countOf } from './host-plan.tsx';

/** The deployment in one look: the version, the address, the nodes, how much changes, and how long that takes. */
export const InShort = memo(function InShort({
  spec: { kubernetes, endpoint, nodes },
  steps,
  practice,
}: {
  readonly spec: ClusterSpec;
  readonly steps: readonly PlannedStep[];
  /** Whether the hosts are practice hosts, which have their own pace. */
  readonly practice: boolean;
}) {
  const words = useWords(dictionary);
  const named = useWords(after);
  const open = steps.filter(({ satisfied }) => !satisfied);
  const masters = nodes.filter(({ roles }) => roles.includes('master')).length;
  const minutes = Math.max(1, Math.round(usualTime(open) / 60_000));
  return (
    <ClusterOverview
      facts={[
        [named.kubernetes, kubernetes.version],
        [named.endpoint, `${endpoint.address}:${endpoint.port}`],
        [named.nodes, words.nodeSum(masters, nodes.length - masters)],
        [words.changes, words.hostSum(...countOf(open))],
        ...(practice || open.length === 0 ? [] : ([[words.takes, words.minutes(minutes)]] as const)),
      ]}
    />
  );
});
