import { useState } from 'react';
import type { Finding } from '../../../shared/preflight/check.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { useAccepted } from '../../store/accepted.ts';
import { useClusterStore } from '../../store/use-cluster.tsx';
import { runPreflightChecks } from '../../store/use-spec.ts';
import { AcceptDialog } from '../checks/accept-dialog.tsx';
import { FindingGroups } from '../checks/finding-groups.tsx';
import { type IdenticalFindings, groupFindings } from '../checks/group-findings.ts';

interface Props {
  readonly findings: readonly Finding[];
  /** Plans again. */
  readonly onReplan: () => void;
}

/**
 * The preflight findings that came up during planning. Blockers can be accepted here, as on the *Preflight checks* page. Probing the hosts
 * again (`survey`) is done by planning again.
 */
export function PlanFindings({ findings, onReplan }: Props) {
  const accepted = useAccepted();
  const [findingsToAccept, setFindingsToAccept] = useState<IdenticalFindings | undefined>(undefined);
  return (
    <>
      <FindingGroups
        groups={groupFindings(findings, 'severity', accepted, [])}
        grouping="severity"
        surveying={false}
        survey={onReplan}
        accept={setFindingsToAccept}
      />
      {findingsToAccept !== undefined && <AcceptDialog group={findingsToAccept} close={() => setFindingsToAccept(undefined)} />}
    </>
  );
}

const findingKey = ({ check, problem: { code, host } }: Finding): string => JSON.stringify([check, code, host]);

/** The findings that the page *Preflight checks* has not shown. */
export function NewFindings({ spec, findings, onReplan }: Props & { readonly spec: ClusterSpec }) {
  const store = useClusterStore();
  const alreadyShown = new Set(runPreflightChecks(spec, store.getState()).findings.map(findingKey));
  return <PlanFindings findings={findings.filter((finding) => !alreadyShown.has(findingKey(finding)))} onReplan={onReplan} />;
}
