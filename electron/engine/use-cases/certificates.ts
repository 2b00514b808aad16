import type { InventoryEntry } from '../../../shared/cluster/certificates/inventory.ts';
import { renewalWarningDays } from '../../../shared/cluster/certificates/validity.ts';
import { adviceThresholdDays } from '../../../shared/cluster/advice.ts';
import { withFrozenDefaults } from '../../../shared/cluster/frozen-defaults.ts';
import { type Problem, problem, ProblemError } from '../../../shared/problems/problem.ts';
import { collectCertificateInventory } from '../cluster/certificates/inventory.ts';
import { withFleet } from '../hosts/fleet.ts';
import { loadCertificates } from '../cluster/material/cluster-material.ts';
import type { CaChange } from '../../../shared/cluster/certificates/ca-change.ts';
import { withRecordedMembers } from '../../../shared/spec/roles.ts';
import { describeCaChange } from '../cluster/material/ca-generations.ts';
import { readCaChange } from '../workspace/ca-change.ts';
import { readRecord } from '../workspace/record.ts';
import { readRenewal } from '../workspace/renewal-record.ts';
import type { AdoptedAccess, ClusterAccess } from './session.ts';
import type { Workspace } from './workspaces.ts';

export interface CertificateList {
  readonly certificates: readonly InventoryEntry[];
  readonly unreachable: readonly Problem[];
  /** A certificate with fewer days left needs attention. */
  readonly warningDays: number;
  /** The start time of an unfinished renewal. */
  readonly unfinished?: string;
}

/** The certificates in a workspace, by name. @throws {ProblemError} `certificates.none` before the first deployment */
export async function issuedCertificates(workspace: Workspace): Promise<Readonly<Record<string, string>>> {
  const issued = await loadCertificates(workspace);
  if (Object.keys(issued).length === 0) throw new ProblemError(problem('certificates.none', { path: workspace.dir }));
  return issued;
}

/** The CA extension or rotation in progress, if any. */
export async function findCaChange({ dir }: Workspace): Promise<CaChange | undefined> {
  const change = await readCaChange(dir);
  return change && describeCaChange(change);
}

/** Every certificate in the workspace and on the reachable hosts. @throws {ProblemError} `certificates.none` */
export async function listCertificates(
  access: Pick<ClusterAccess, 'workspace' | 'spec' | 'connectOptions'> | AdoptedAccess,
  signal: AbortSignal,
): Promise<CertificateList> {
  if (!('spec' in access)) {
    const { listAdoptedCertificates } = await import('../adopt/inspections.ts');
    return { ...(await listAdoptedCertificates(access, signal)), warningDays: adviceThresholdDays.renew };
  }
  const { workspace, spec, connectOptions } = access;
  const issued = await issuedCertificates(workspace);
  const record = await readRecord(workspace.dir);
  const frozen = withRecordedMembers(withFrozenDefaults(spec, record), record?.nodes ?? []);
  const warningDays = renewalWarningDays(frozen.certificates);
  return withFleet(spec, connectOptions, signal, async (fleet) => {
    const certificates = await collectCertificateInventory(frozen, issued, fleet, signal);
    const renewal = await readRenewal(workspace.dir);
    return { certificates, warningDays, unreachable: fleet.unreachable, ...(renewal && { unfinished: renewal.begun }) };
  });
}
