import { maxSkewMs } from '../../../shared/adopt/checks.ts';
import { listUnrecognisedMembers, planRestarts } from '../../../shared/adopt/etcd.ts';
import { type Component, kubeletUnit } from '../../../shared/adopt/layout.ts';
import {
  findPodsToRestart,
  findStaleComponents,
  hasEtcdLeader,
  type HostCertificate,
  isMaster,
  type DiscoveredCluster,
  type ObservedHost,
  processesIn,
} from '../../../shared/adopt/observed.ts';
import { problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import { concurrently } from '../util/concurrently.ts';
import type { Node } from '../node/node.ts';
import { encodedSubject } from '../secrets/pki/authority.ts';
import { DAY, MINUTE, parseCertificateParts, signCertificate } from '../secrets/pki/certificate.ts';
import { parseCertificatePem } from '../secrets/pki/inspect.ts';
import { readAuthorityKey, type Replacement, replaceCertificates, signedOnce } from './certificate-files.ts';
import { inspectSetup, isIssuedBy, ownServerUrl } from './inspect-host.ts';
import {
  type AdoptedContext,
  type AdoptedPlan,
  type AdoptedStep,
  clusterHostsOf,
  isControlPlane,
  stepsOn,
  unreachableProblems,
} from './planning.ts';
import { awaitReady, pollUntilReady, stopPods, systemctl } from './host-commands.ts';
import * as kinds from '../../../shared/adopt/steps.ts';
import type { AdoptedHost } from '../../../shared/adopt/stored.ts';
import { everythingKept } from '../../../shared/operations/impact.ts';
import { renewalImpact } from '../../../shared/operations/renew/impact.ts';
import { healthCheck } from '../../../shared/operations/planner/restart.ts';
import { inStages } from '../../../shared/operations/planner/sequence.ts';
import { rollOver } from '../../../shared/operations/planner/rolling-update.ts';
import type { StepKind } from '../../../shared/plan/step-kind.ts';
import { controlPlanePods } from '../../../shared/cluster/control-plane-versions.ts';

/** A CA whose private key is on a host. */
interface Signer {
  readonly host: ObservedHost;
  readonly authority: HostCertificate;
  readonly notAfter: number;
}

interface Renewal {
  readonly certificate: HostCertificate;
  readonly signer: Signer;
}

interface HostWork extends ObservedHost {
  /** Its copies of the CAs that are extended. */
  readonly authorities: readonly Replacement[];
  readonly renewals: readonly Replacement[];
  /** Components, and the containers of other static pods. */
  readonly restarts: readonly string[];
}

/** etcd's clients that no component is configured with: kubeadm's health check, and those of installers' backup scripts. */
const etcdClientFile = /\/(healthcheck-client\.crt|(admin|member|node)-[^/]+\.pem)$/;

/** New certificates are valid from a little earlier, for hosts whose clocks are behind. */
const validityOf = ({ certificate, signer }: Renewal, now: number) => {
  const notBefore = now - maxSkewMs - 5 * MINUTE;
  return { notBefore, notAfter: Math.min(notBefore + certificate.notAfter - certificate.notBefore, signer.notAfter) };
};

/** A kubelet rotates its own certificate unless it was off for too long. Others are renewed in their last year. */
const isDue = ({ users, notAfter }: HostCertificate, now: number): boolean =>
  notAfter < now + (users.includes('kubelet') ? 30 : 366) * DAY;

/**
 * Finds the CA that signed a certificate. A key on another host signs only for kubelets and etcd, or a worker could have an
 * administrator's expired certificate renewed by posing as a master.
 */
function findSigner(
  { hosts }: DiscoveredCluster,
  host: ObservedHost,
  certificate: HostCertificate,
  extension: CaExtension | undefined,
): Signer | undefined {
  const isKubelet = /^O=system:nodes, CN=system:node:[^,]+$/.test(certificate.subject);
  const signers = [host, ...hosts].flatMap((holder) =>
    holder.certificates
      .filter(({ keyPath, users }) => keyPath !== undefined && users.includes('authority'))
      .map((authority) => ({ host: holder, authority, notAfter: extension?.expiryOf(authority) ?? authority.notAfter }))
      .filter(({ notAfter }) => notAfter > Date.now() + DAY),
  );
  return signers.find(
    (signer) =>
      (signer.host === host || isKubelet || isEtcdAuthority(signer)) && isIssuedBy(certificate.pem, signer.authority.pem),
  );
}

const isEtcdAuthority = ({ host, authority }: Signer): boolean =>
  authority.pin !== host.authority && !authority.path.includes('front-proxy');

/** A kubelet that is down although its certificate is new: an earlier renewal ended before it had started it. */
function findUnstartedKubelet({ probe, certificates, clock }: ObservedHost): Component[] {
  const unit = probe.units.get(kubeletUnit);
  const isRenewed = certificates.some(({ users, notBefore }) => users.includes('kubelet') && notBefore > clock - DAY);
  return unit?.isEnabled === true && !unit.isActive && isRenewed ? ['kubelet'] : [];
}

/** What the extension of the CAs adds to a renewal. */
interface CaExtension {
  /** When a CA expires once it is extended. */
  readonly expiryOf: (authority: HostCertificate) => number;
  readonly outdatedOn: (host: ObservedHost) => readonly Replacement[];
  /** Components that restart even if their own certificates stay. */
  readonly restartsOn: (host: ObservedHost) => readonly Component[];
}

/** Finds the leaf certificates of these hosts that expire within a year, what restarts with them, and in which order. */
function findRenewals(context: AdoptedContext, hosts: readonly ObservedHost[], extension: CaExtension | undefined) {
  const { cluster, isResumed } = context;
  const now = Date.now();
  const examined = hosts.map((host) => {
    const authorities = extension?.outdatedOn(host) ?? [];
    const due = host.certificates
      .filter((one) => !one.isCa && isDue(one, now))
      .map((certificate) => ({ certificate, signer: findSigner(cluster, host, certificate, extension) }));
    const renewals = due
      .flatMap(({ certificate, signer }) => (signer ? [{ certificate, signer }] : []))
      .filter(
        ({ certificate, signer }) =>
          certificate.users.length > 0 || (isEtcdAuthority(signer) && etcdClientFile.test(certificate.path)),
      )
      .filter(
        (renewal) =>
          renewal.certificate.notAfter < now + DAY || validityOf(renewal, now).notAfter > renewal.certificate.notAfter + DAY,
      )
      .map((renewal) => ({ certificate: renewal.certificate, pem: signedOnce((signal) => sign(context, renewal, signal)) }));
    const users = [
      ...renewals.flatMap(({ certificate }) => certificate.users),
      ...findStaleComponents(host),
      ...findUnstartedKubelet(host),
      ...(extension?.restartsOn(host) ?? []),
    ];
    const replaced = pathsOf([...renewals, ...authorities]);
    const components = users.filter((user) => user !== 'authority' && user !== 'administrator');
    const restarts = [...new Set([...components, ...findPodsToRestart(host, replaced).map(({ name }) => name)])];
    const paths = due.flatMap(({ certificate, signer }) => (!signer && certificate.users.length > 0 ? [certificate.path] : []));
    return { work: { ...host, authorities, renewals, restarts }, paths };
  });
  const unsigned = examined.flatMap(({ work, paths }) =>
    paths.length > 0 ? [problem('adopt.no-authority', { paths }, { host: work.entry.name })] : [],
  );
  const work = examined
    .map((one): HostWork => one.work)
    .filter(({ authorities, renewals, restarts }) => authorities.length + renewals.length + restarts.length > 0);
  // a refusal would keep an interrupted renewal unfinished for ever
  if (work.length === 0 && !isResumed) throwAll(unsigned);
  throwAll(
    work.flatMap(({ skew, entry }) =>
      Math.abs(skew) > maxSkewMs
        ? [problem('adopt.clock', { minutes: Math.round(Math.abs(skew) / MINUTE) }, { host: entry.name })]
        : [],
    ),
  );
  const controlPlane = work.filter(isControlPlane);
  const { batches, blockers } = planRestarts(cluster, controlPlane, ({ restarts }) => restarts.includes('etcd'));
  throwAll(blockers);
  const members = listUnrecognisedMembers(cluster);
  if (members.length === 0 && !cluster.hosts.some(({ etcd }) => etcd)) members.push('--etcd-servers');
  const leftOut = [
    ...unsigned,
    ...(members.length > 0 ? [problem('adopt.etcd-left-out', { members })] : []),
    ...unreachableProblems(cluster),
    // without the API, and without work that brings it back, nodes may be unknown
    ...(cluster.objects === undefined && controlPlane.length === 0 ? [problem('adopt.api-down', {})] : []),
  ];
  return { work, batches: [...batches, work.filter((host) => !isControlPlane(host))], leftOut };
}

/** Plans a renewal: the masters that serve nothing, the others in a rolling update, and then the workers. */
export function planRenewal(context: AdoptedContext, extension?: CaExtension): AdoptedPlan {
  const { cluster } = context;
  const { work, batches, leftOut } = findRenewals(context, cluster.hosts, extension);
  const [controlPlane, masters] = [work.filter(isControlPlane), work.filter(isMaster)];
  const [authorities, renewals] = [work.flatMap((host) => host.authorities), work.flatMap((host) => host.renewals)];
  const once = (kind: StepKind, isNeeded: boolean, run: (signal: AbortSignal) => Promise<void>) =>
    stepsOn(context, ['certificates', kind], cluster.hosts.slice(0, Number(isNeeded)), (_, __, signal) => run(signal));
  // all are signed before any is replaced
  const signAll = (all: readonly Replacement[]) => async (signal: AbortSignal) => {
    for (const { pem } of all) await pem(signal);
  };
  return {
    steps: inStages(
      once(kinds.signCa, authorities.length > 0, signAll(authorities)),
      replaceOn(context, kinds.replaceCa, work, 'authorities'),
      once(kinds.sign, renewals.length > 0, signAll(renewals)),
      ...batches.map((batch) => renewOn(context, batch)),
      once(kinds.renewOthers, cluster.objects === undefined && controlPlane.length > 0, (signal) =>
        renewOthers(context, extension, signal),
      ),
      masters.map((host) => awaitEndpoint(cluster, host)),
    ),
    notices: [
      ...(controlPlane.length > 0 ? ['copied-kubeconfigs' as const] : []),
      ...(authorities.length > 0 ? ['ca-copies' as const] : []),
    ],
    leftOut,
    isAllAtOnce: masters.length > 1 && masters.every((host) => batches[0]?.includes(host)),
    describeImpact: (plan) => ({
      ...renewalImpact(plan, masters.length),
      ...(authorities.length > 0 && { kept: everythingKept }),
      seconds: plan.typicalSeconds,
    }),
  };
}

/** Renews the hosts that only the API names, once it is back. They are workers, or masters without an etcd member. */
async function renewOthers(context: AdoptedContext, extension: CaExtension | undefined, signal: AbortSignal): Promise<void> {
  const cluster = await context.observe(signal);
  const others = cluster.hosts.filter(({ entry }) => !context.cluster.hosts.some((known) => isSameLogin(known.entry, entry)));
  const { batches, leftOut } = findRenewals({ ...context, cluster }, others, extension);
  for (const batch of batches)
    await concurrently(batch, 16, async (host) => {
      const node = context.nodeOf(host);
      await replaceCertificates(node, [...host.authorities, ...host.renewals], signal);
      if (host.restarts.length > 0) await restart(node, host, signal);
      if (isControlPlane(host)) await awaitHost(node, cluster, host, signal);
    });
  context.leaveOut(leftOut);
}

/** A restarted kubelet reports its pods as not Ready for a while, and `status` would say so. */
function awaitEndpoint({ objects }: DiscoveredCluster, host: ObservedHost): AdoptedStep {
  const { entry: node, endpoint } = host;
  const wasReady = (pod: string) =>
    objects?.workloads.pods.some(({ name, isReady }) => isReady && name === `${pod}-${node.name}`);
  const workloads = controlPlanePods.filter(wasReady);
  const pods = healthCheck({ name: 'system-pods-ready', namespaces: ['kube-system'], node: node.name, workloads }, 300);
  const api = healthCheck({ name: 'api-servers-ready', servers: [endpoint?.url ?? ownServerUrl(host)] }, 300);
  return { phase: 'endpoint', kind: kinds.awaitEndpoint, node, resources: workloads.length > 0 ? [api, pods] : [api] };
}

const isSameLogin = (one: AdoptedHost, other: AdoptedHost): boolean => one.address === other.address && one.port === other.port;

const pathsOf = (all: readonly Replacement[]): string[] => [...new Set(all.map(({ certificate }) => certificate.path))];

const replaceOn = (context: AdoptedContext, kind: StepKind, hosts: readonly HostWork[], files: 'authorities' | 'renewals') =>
  stepsOn(
    context,
    ['certificates', kind],
    hosts.filter((host) => host[files].length > 0),
    (node, host, signal) => replaceCertificates(node, host[files], signal),
    (host) => pathsOf(host[files]),
  );

/** Renews hosts at the same time. A single one that serves goes through the rolling update, which checks the others first. */
function renewOn(context: AdoptedContext, hosts: readonly HostWork[]): AdoptedStep[] {
  const { cluster } = context;
  const replacements = replaceOn(context, kinds.replaceCertificates, hosts, 'renewals');
  const restarting = hosts.filter(({ restarts }) => restarts.length > 0);
  const restarts = stepsOn(context, ['control-plane', kinds.restart], restarting, restart, (host) => host.restarts);
  const waits = stepsOn(context, ['control-plane', kinds.awaitReady], hosts.filter(isControlPlane), (node, one, signal) =>
    awaitHost(node, cluster, one, signal),
  );
  const [host] = restarting;
  const isServing = hosts.length === 1 && host !== undefined && (hasEtcdLeader(host) || host.apiServer?.ok === true);
  if (!isServing) return inStages(replacements, restarts, waits);
  const site = clusterHostsOf(cluster);
  const changes = restarts.flatMap(({ resources }) => resources);
  const update = {
    phase: 'control-plane',
    kind: kinds.restart,
    returnStep: kinds.awaitReady,
    needs: [],
    despiteNospace: true,
  } as const;
  const rolling = rollOver(
    // an API server that is down may be waiting for its own turn
    { ...site, masters: site.masters.filter(({ observed }) => observed.apiServer?.ok) },
    site.all.filter(({ name }) => name === host.entry.name),
    update,
    () => ({
      releasesVip: host.apiServer?.ok === true,
      ...(host.restarts.includes('etcd') ? { etcdChanges: changes } : { changes }),
      healthChecks: waits.flatMap(({ resources }) => resources),
    }),
  );
  return inStages(replacements, rolling);
}

/** Waits for the control plane, and for the other restarted pods that were running: a VIP must not lose one holder after the other. */
async function awaitHost(node: Node, cluster: DiscoveredCluster, host: HostWork, signal: AbortSignal): Promise<void> {
  await awaitReady(node, cluster, host, signal);
  const names = host.otherPods
    .map(({ name }) => name)
    .filter((name) => host.restarts.includes(name) && processesIn(host, name).length > 0);
  const findStopped = async () => {
    const setup = await inspectSetup(node, signal);
    const stopped = names.find((name) => processesIn(setup, name).length === 0);
    return stopped === undefined ? undefined : ([stopped] as const);
  };
  if (names.length > 0) await pollUntilReady(node, findStopped, signal);
}

/** Signs a certificate again, with its key, names, extensions and lifetime. The CA's key is only held in memory. */
async function sign({ nodeOf }: AdoptedContext, renewal: Renewal, signal: AbortSignal): Promise<string> {
  const { host, authority } = renewal.signer;
  const [key, old] = [await readAuthorityKey(nodeOf(host), authority, signal), parseCertificatePem(renewal.certificate.pem)];
  const parts = parseCertificateParts(old);
  if (!key || !parts)
    throw new ProblemError(problem('adopt.no-authority', { paths: [renewal.certificate.path] }, { host: host.entry.name }));
  const { notBefore, notAfter } = validityOf(renewal, Date.now());
  const validity = { notBefore: new Date(notBefore), notAfter: new Date(notAfter) };
  const issuer = encodedSubject(parseCertificatePem(authority.pem));
  return signCertificate({ ...parts, issuer, publicKey: old.publicKey, validity }, key);
}

async function restart(node: Node, host: HostWork, signal: AbortSignal): Promise<void> {
  const { restarts, etcd, kubeletServer } = host;
  // a member that waits for a quorum does not report that it has started
  if (restarts.includes('etcd') && etcd?.unit)
    await systemctl(node, ['restart', ...(hasEtcdLeader(host) ? [] : ['--no-block']), etcd.unit.name], signal);
  await stopPods(node, restarts, signal);
  // a new kubelet does not wait for the back-off of containers that have crashed, which takes up to five minutes
  if (kubeletServer !== undefined) await systemctl(node, ['restart', kubeletUnit], signal);
}
