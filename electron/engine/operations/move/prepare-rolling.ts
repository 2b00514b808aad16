import { parseBackupTime } from '../../../../shared/cluster/backups/backup.ts';
import type { Leaf } from '../../../../shared/cluster/certificates/leaves.ts';
import { assembleSurveyedSite, type Site } from '../../../../shared/cluster/site.ts';
import { resolveEndpoint } from '../../../../shared/components/chosen.ts';
import { findOldAddresses } from '../../../../shared/operations/move/old-addresses.ts';
import { changeEndpointOperation, moveNodesOperation } from '../../../../shared/operations/move/rolling/definition.ts';
import { changeEndpoint } from '../../../../shared/operations/move/rolling/endpoint.ts';
import { moveNodes } from '../../../../shared/operations/move/rolling/nodes.ts';
import { isPending, type RollingPlan } from '../../../../shared/operations/move/rolling/plan.ts';
import type {
  ChangeEndpointRequest,
  MoveNodesRequest,
  RollingRequest,
} from '../../../../shared/operations/move/rolling/request.ts';
import { changesNodeAddress } from '../../../../shared/operations/move/targets.ts';
import type { Operation, Planner } from '../../../../shared/operations/operation.ts';
import { warning } from '../../../../shared/preflight/check.ts';
import { vipFindings } from '../../../../shared/preflight/endpoint.ts';
import { problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import { withLocation } from '../../../../shared/spec/with-addresses.ts';
import { loadClusterPki, saveClusterPki } from '../../cluster/material/cluster-material.ts';
import { hasValidCertificates, reissueLeafCertificates } from '../../cluster/material/reissue.ts';
import { observeForPreflight } from '../../cluster/observe.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import type { ClusterPki } from '../../secrets/pki/cluster-pki.ts';
import { describeCertificate } from '../../secrets/pki/inspect.ts';
import { prepareClusterOperation } from '../cluster-operation.ts';
import { listLeftOutdated } from '../health.ts';
import type { Prepare, PrepareContext, PreparedRun } from '../prepared-run.ts';
import { refuseWrongClock } from '../renew/renew.ts';
import { expectMovedKeys, explainHostKey, moveHostKeys } from './host-keys.ts';
import { findOverwrittenEdits, readTrackedFiles } from './edits.ts';
import { readMovableRecord } from './prepare.ts';
import { searchOldAddresses } from './search.ts';
import { saveMovedSpec, updateExports } from './workspace.ts';

/** The health findings about a host that a changed address does not explain. */
const unrelatedToAddresses =
  /^(health\.(address-dynamic|certificate-|clock|disk-|kernel-off|module-|mount-|node-pressure|renewal-failed|swap|sysctl-)|drift\.(manifest-|unit-disabled))/;

export const prepareNodeMove: Prepare<MoveNodesRequest> = (request, context, signal) =>
  prepareRolling(moveNodesOperation, moveNodes, request, context, signal);

export const prepareEndpointChange: Prepare<ChangeEndpointRequest> = (request, context, signal) =>
  prepareRolling(changeEndpointOperation, changeEndpoint, request, context, signal);

/** Plans a move while the cluster runs. The workspace gets the nodes' addresses before the first step, and the endpoint after the last. */
async function prepareRolling<Request extends RollingRequest>(
  operation: Operation<Request>,
  planner: Planner<Request, RollingPlan>,
  request: Request,
  context: PrepareContext,
  signal: AbortSignal,
): Promise<PreparedRun> {
  const { workspace } = context;
  const stored = await readMovableRecord(workspace);
  const hasBegun = isPending(stored, request);
  const storedPki = await loadClusterPki(workspace);
  if (!storedPki) throw new ProblemError(problem('certificates.none', { path: workspace.dir }));
  let pki = storedPki;
  const issue = async ({ nodes }: Site, { site, leaves }: RollingPlan): Promise<ClusterPki> => {
    refuseWrongClock(nodes.map(({ facts }) => facts));
    const outdated = leaves.filter((leaf) => !isIssued(storedPki, leaf));
    return (pki = await reissueLeafCertificates(storedPki, site.spec, outdated, new Date(), signal));
  };
  const { intent, deployment, keptEdits, ...prepared } = await prepareClusterOperation(
    operation,
    planner,
    request,
    atNewAddresses(context, request),
    signal,
    issue,
  );
  const { site, followUps } = intent;
  const { fleet, plan, recordTransition } = deployment;
  if ('endpoint' in request && !hasBegun) await refuseUsedVip(site, fleet, signal);
  const edits = findOverwrittenEdits({ ...deployment, site }, await readTrackedFiles(site, fleet, stored, signal));
  if (!request.discardEdits && !hasBegun) throwAll(edits);

  const { address } = site.spec.endpoint;
  const endpoint = { from: 'endpoint' in request ? request.endpoint.from.address : address, to: address };
  const old = findOldAddresses(site, { hosts: request.hosts, endpoint });
  const moving = new Set(request.hosts.filter(changesNodeAddress).map(({ name }) => name));
  const renewedAt = parseBackupTime(request.requestedAt);
  return {
    ...prepared,
    deployment: {
      ...deployment,
      site,
      spec: site.spec,
      // the run mends what a changed address has broken on the moving nodes, and it keeps the edits in kubeadm's files
      warnings: [
        ...deployment.warnings.filter(
          ({ check, problem: { code, host = '' } }) =>
            check !== 'health' ||
            !(
              (moving.has(host) && !unrelatedToAddresses.test(code)) ||
              ['drift.edit-overwritten', 'health.move-unfinished'].includes(code)
            ),
        ),
        ...edits.map((cause) => ({ check: request.operation, ...warning(keptEdits.withCopy(cause)) })),
      ],
      recordTransition: {
        stored,
        atBegin: stored,
        atEnd: (outcome) => {
          const record = recordTransition.atEnd(outcome);
          return record && { ...record, renewedAt: Math.max(renewedAt, stored.renewedAt ?? 0) };
        },
      },
      begin: async () => {
        await moveHostKeys(workspace.knownHosts, request.hosts);
        await saveMovedSpec(workspace, context.spec, request.hosts, stored.spec.endpoint);
        await saveClusterPki(workspace, pki, storedPki);
        return { ...recordTransition.atBegin, renewedAt: Math.max(renewedAt, stored.renewedAt ?? 0) };
      },
      finish: async () => {
        await saveMovedSpec(workspace, context.spec, request.hosts, site.spec.endpoint);
        await updateExports(workspace, site.spec, plan);
      },
      findNotices: async (abort) => {
        const master = fleet.nodes.get(site.first.name);
        // another kind of endpoint has other flags for the API servers, and a move restarts none
        const moved = recordTransition.atEnd({});
        const hasOtherKind = moved !== undefined && moved.spec.endpoint.kind !== stored.spec.endpoint.kind;
        return [
          ...followUps,
          ...(old && master ? await searchOldAddresses(workspace, master, old, abort) : []),
          ...(hasOtherKind ? await listLeftOutdated({ workspace, fleet, site }, moved, () => true, abort) : []),
        ];
      },
    },
  };
}

/** Connects to each node at its new SSH address, where it must have its old host key. Nodes that stay may be unreachable. */
function atNewAddresses(context: PrepareContext, { hosts }: Pick<RollingRequest, 'hosts'>): PrepareContext {
  const targets = new Map(hosts.map((host) => [host.name, host]));
  const nodes = context.spec.nodes.map((row) => {
    const { to } = targets.get(row.name) ?? {};
    return to ? withLocation(row, to) : row;
  });
  const connect: PrepareContext['connect'] = async (spec) => {
    const fleet = await context.connect(spec, { hostKeys: expectMovedKeys(context.connectOptions.hostKeys, hosts) });
    const isMoving = (name = '') => hosts.some((host) => host.name === name && changesNodeAddress(host));
    throwAll(fleet.unreachable.filter(({ host }) => isMoving(host)).map((cause) => explainHostKey(cause, hosts)));
    return fleet;
  };
  return { ...context, spec: { ...context.spec, nodes }, connect };
}

/** Whether an earlier attempt has issued this certificate, so that the hosts that have it need no change. */
function isIssued(pki: ClusterPki, leaf: Leaf): boolean {
  if (!hasValidCertificates(pki, [leaf], new Date())) return false;
  const { names, identity, on } = leaf;
  if (on?.storage.as === 'kubeconfig') return pki.secrets[names.kubeconfig ?? '']?.includes(`${on.storage.server}\n`) === true;
  const { sans } = describeCertificate(pki.certificates[names.certificate] ?? '');
  const wanted = [...identity.sans.dns.map((name) => `DNS:${name}`), ...identity.sans.ip.map((ip) => `IP Address:${ip}`)];
  // Node.js prints IPv6 addresses in another form, and they never change
  return wanted.every((name) => sans.includes(name) || /:.*:/.test(name));
}

/** The masters probe the new VIP. @throws {ProblemError} `check.vip-*` */
async function refuseUsedVip({ spec, cluster }: Site, fleet: Fleet, signal: AbortSignal): Promise<void> {
  const { vip } = resolveEndpoint(spec.endpoint);
  if (vip === undefined) return;
  const masterSpec = { ...spec, nodes: spec.nodes.filter(({ roles }) => roles.includes('master')) };
  const { facts } = await observeForPreflight(masterSpec, fleet, signal);
  const { masters } = assembleSurveyedSite(masterSpec, cluster, facts);
  throwAll(vipFindings(vip, cluster, masters, masters).map((finding) => finding.problem));
}
