import { X509Certificate } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type CaPhase, nextPhases, trustsBoth, unfinishedCaChange } from '../../../../shared/cluster/certificates/ca-change.ts';
import type { Site } from '../../../../shared/cluster/site.ts';
import { isUserCertificate, pkiNames } from '../../../../shared/model/pki-names.ts';
import { caChangePlanner, type PlannedCaChange } from '../../../../shared/operations/ca-change/ca-change.ts';
import { signingCertificate } from '../../../../shared/operations/ca-change/node-resources.ts';
import { type CaChangeRequest, phaseOf } from '../../../../shared/operations/ca-change/request.ts';
import { clusterOperationOf } from '../../../../shared/operations/requests.ts';
import { type Finding, warning } from '../../../../shared/preflight/check.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { type Generations, loadGenerations } from '../../cluster/material/ca-generations.ts';
import { loadClusterPki, saveClusterPki } from '../../cluster/material/cluster-material.ts';
import { hasValidCertificates } from '../../cluster/material/reissue.ts';
import type { ClusterPki } from '../../secrets/pki/cluster-pki.ts';
import { isRotationBundle, splitPem } from '../../secrets/pki/inspect.ts';
import { type CaChangeRecord, deleteCaChange, readCaChange, rotationKeyName, saveCaChange } from '../../workspace/ca-change.ts';
import { deleteRenewal } from '../../workspace/renewal-record.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { prepareClusterOperation } from '../cluster-operation.ts';
import { withAddressesInUse } from '../current-record.ts';
import { writeHandoverFiles } from '../handover.ts';
import type { Prepare } from '../prepared-run.ts';
import { refuseRenamedHosts, refuseWrongClock } from '../renew/renew.ts';
import { createGenerations, hasExpiredCa, issueForPhase, signsWithNewCa } from './issue.ts';

const { kubernetesAuthority, etcdAuthority } = pkiNames;

/** The certificates of a phase, and the CAs that they come from. */
interface IssuedPki {
  readonly pki: ClusterPki;
  readonly generations: Generations;
}

/**
 * Prepares one phase of a CA extension or rotation. Its certificates are issued once and stored before the first step, so an
 * interrupted phase continues with the same ones.
 */
export const prepareCaChange: Prepare<CaChangeRequest> = async (request, context, signal) => {
  const { workspace } = context;
  const [phase, now] = [phaseOf(request), new Date()];
  const stored = await loadClusterPki(workspace);
  if (!stored) throw new ProblemError(problem('certificates.none', { path: workspace.dir }));
  const change = await readCaChange(workspace.dir);
  const wasExpired = hasExpiredCa(stored, now) || (change?.wasExpired === true && !change.isPaused);
  refuseOutOfOrder(change, phase, wasExpired);
  // an extension would drop the second CA
  if (phase === 'extend' && !change && isRotationBundle(stored.certificates[kubernetesAuthority.certificate] ?? ''))
    throw new ProblemError(problem('ca.rotation-elsewhere', {}));
  const rotationGenerations = change?.rotation && loadGenerations(stored, change.rotation);
  const lacksEtcdKey =
    (phase === 'extend' || !signsWithNewCa(phase)) && !(etcdAuthority.key in (rotationGenerations?.old ?? stored).secrets);
  if (lacksEtcdKey && (phase === 'extend' || phase === 'switch-back')) throw new ProblemError(problem('ca.no-etcd-key', {}));
  const isResumed = change !== undefined && !change.isPaused;

  let issued: IssuedPki | undefined;
  const issue = async (site: Site, { leaves }: PlannedCaChange): Promise<ClusterPki> => {
    refuseRenamedHosts({ site });
    refuseWrongClock(site.nodes.map(({ facts }) => facts));
    if (!(change?.phase === phase && change.isIssued && hasValidCertificates(stored, leaves, now))) {
      const generations = rotationGenerations ?? (await createGenerations(stored, site.spec, context, phase, isResumed, now));
      issued = { generations, pki: await issueForPhase(stored, { spec: site.spec, phase, leaves }, generations, now, signal) };
    }
    const { certificates, secrets } = issued?.pki ?? stored;
    const [signer = ''] = splitPem(certificates[kubernetesAuthority.certificate] ?? '');
    return { secrets, certificates: { ...certificates, [signingCertificate]: signer } };
  };
  const planner = caChangePlanner({ isExpired: wasExpired, isResumed, lacksEtcdKey, trustedAt: change?.trustedAt });
  const planPhase: typeof planner.plan = (cluster, ...rest) => {
    const planned = planner.plan(cluster, ...rest);
    return { ...planned, leaves: withAddressesInUse(planned.leaves, stored, cluster.record) };
  };
  const { deployment, ...prepared } = await prepareClusterOperation(
    clusterOperationOf(request),
    { ...planner, plan: planPhase },
    request,
    context,
    signal,
    issue,
  );
  const { recordTransition, plan, spec } = deployment;
  // a changed `renewedAt` tells other copies of the workspace to import the masters' certificates
  const renewedAt = now.getTime();
  let current = change;
  return {
    ...prepared,
    deployment: {
      ...deployment,
      isAllAtOnce: prepared.intent.isAllAtOnce,
      warnings: [
        ...deployment.warnings,
        ...(rotationGenerations && phase === 'switch' ? oldKubeconfigWarnings(stored, rotationGenerations) : []),
      ],
      recordTransition: {
        ...recordTransition,
        atBegin: { ...recordTransition.atBegin, renewedAt },
        atEnd: (result) => {
          const record = recordTransition.atEnd(result);
          return record && { ...record, renewedAt };
        },
      },
      // the leases are held by now, so the run is certain to start
      confirm: async (latest) => {
        await deployment.confirm(latest);
        const started = { ...change, phase, isPaused: false, startedAt: change?.startedAt ?? now.toISOString(), wasExpired };
        if (issued) current = await saveIssued(workspace, started, issued, stored);
      },
      finish: async () => {
        await writeHandoverFiles({ workspace, plan, spec });
      },
    },
    afterSuccess: async () => {
      if (current && trustsBoth(phase))
        return saveCaChange(workspace.dir, { ...current, isPaused: true, trustedAt: current.trustedAt ?? Date.now() });
      await deleteRejectedUserCertificates(workspace, issued?.pki ?? stored);
      await deleteCaChange(workspace);
    },
  };
};

/** @throws {ProblemError} `ca.change-unfinished`, `ca.no-rotation` */
function refuseOutOfOrder(change: CaChangeRecord | undefined, phase: CaPhase, isExpired: boolean): void {
  // an expired CA cannot sign, and with all masters restarting at once the order does not matter
  const isExpiryRecovery = isExpired && change?.rotation !== undefined && change.phase !== 'drop' && phase === 'switch';
  if (nextPhases(change).includes(phase) || isExpiryRecovery) return;
  throw new ProblemError(change ? unfinishedCaChange(change) : problem('ca.no-rotation', {}));
}

/** Stores a phase's certificates. The change is recorded first, so that an apply cannot install them on all masters at once. */
async function saveIssued(
  workspace: Workspace,
  started: Omit<CaChangeRecord, 'isIssued'>,
  { pki, generations }: IssuedPki,
  stored: ClusterPki,
): Promise<CaChangeRecord> {
  const isRotation = started.phase !== 'extend';
  const keys = (['old', 'new'] as const).flatMap((generation) =>
    Object.entries(generations[generation].secrets).map(([name, key]) => [rotationKeyName(generation, name), key] as const),
  );
  if (isRotation) await workspace.vault.setAll(Object.fromEntries(keys));
  const rotation = { old: generations.old.certificates, new: generations.new.certificates };
  const record = { ...started, ...(isRotation && { rotation }), isIssued: false };
  await saveCaChange(workspace.dir, record);
  await saveClusterPki(workspace, pki, stored);
  // every certificate is reissued, so this replaces an unfinished renewal
  await deleteRenewal(workspace.dir);
  await saveCaChange(workspace.dir, { ...record, isIssued: true });
  return { ...record, isIssued: true };
}

/** The users' certificates in the workspace, and whether the Kubernetes CA of `signer` signed each. */
function listUserCertificates({ certificates }: ClusterPki, signer: ClusterPki) {
  const { publicKey } = new X509Certificate(signer.certificates[kubernetesAuthority.certificate] ?? '');
  return Object.entries(certificates)
    .filter(([name]) => isUserCertificate(name))
    .map(([name, pem]) => {
      const certificate = new X509Certificate(pem);
      const user = /^CN=(.*)$/m.exec(certificate.subject)?.[1] ?? name;
      return { name, user, isSigned: certificate.verify(publicKey), isExpired: Date.parse(certificate.validTo) < Date.now() };
    });
}

function oldKubeconfigWarnings(stored: ClusterPki, generations: Generations): Finding[] {
  const valid = listUserCertificates(stored, generations.new).filter(({ isExpired }) => !isExpired);
  const updated = new Set(valid.filter(({ isSigned }) => isSigned).map(({ user }) => user));
  const users = [...new Set(valid.map(({ user }) => user))].filter((user) => !updated.has(user));
  return users.length === 0 ? [] : [{ check: 'rotate-ca', ...warning(problem('ca.old-kubeconfigs', { users })) }];
}

/** Deletes the user certificates that the cluster now rejects, because the stored certificates document who has access. */
async function deleteRejectedUserCertificates({ pki: directory, exports }: Workspace, pki: ClusterPki): Promise<void> {
  for (const { name } of listUserCertificates(pki, pki).filter(({ isSigned }) => !isSigned))
    for (const path of [join(directory, name), join(exports, 'certificates', name)]) await rm(path, { force: true });
}
