import type { KeyObject } from 'node:crypto';
import { maxSkewMs } from '../../../shared/adopt/assess.ts';
import { listUnrecognisedMembers, planRestarts } from '../../../shared/adopt/etcd.ts';
import { type Component, kubeletUnit } from '../../../shared/adopt/layout.ts';
import {
  findPodsToRestart,
  findStaleComponents,
  hasEtcdLeader,
  type HostCertificate,
  isMaster,
  type ObservedCluster,
  type ObservedHost,
  processesIn,
} from '../../../shared/adopt/observed.ts';
import { type Problem, problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import type { Node } from '../node/node.ts';
import { encodedSubject } from '../secrets/pki/authority.ts';
import { DAY, MINUTE, parseCertificateParts, signCertificate } from '../secrets/pki/certificate.ts';
import { parseCertificatePem } from '../secrets/pki/inspect.ts';
import {
  awaitReady,
  type CareContext,
  type CarePlan,
  pollUntilReady,
  stepOn,
  stopPods,
  systemctl,
  unreachableProblems,
} from './care.ts';
import { readAuthorityKey, replaceCertificate } from './certificate-files.ts';
import { inspectSetup, isIssuedBy, queryReady } from './inspect-host.ts';

/** A CA whose private key is on a host. */
interface Signer {
  readonly host: ObservedHost;
  readonly authority: HostCertificate;
}

interface Renewal {
  readonly certificate: HostCertificate;
  readonly signer: Signer;
}

interface HostWork extends ObservedHost {
  readonly renewals: readonly Renewal[];
  /** Components, and the containers of other static pods. */
  readonly restarts: readonly string[];
}

/** etcd's clients that no component is configured with: kubeadm's health check, and those of installers' backup scripts. */
const etcdClientFile = /\/(healthcheck-client\.crt|(admin|member|node)-[^/]+\.pem)$/;

/** New certificates are valid from a little earlier, for hosts whose clocks are behind. */
const validityOf = ({ certificate, signer }: Renewal, now: number) => {
  const notBefore = now - maxSkewMs - 5 * MINUTE;
  return { notBefore, notAfter: Math.min(notBefore + certificate.notAfter - certificate.notBefore, signer.authority.notAfter) };
};

/** A kubelet rotates its own certificate unless it was off for too long. Others are renewed in their last year. */
const isDue = ({ users, notAfter }: HostCertificate, now: number): boolean =>
  notAfter < now + (users.includes('kubelet') ? 30 : 366) * DAY;

/**
 * Finds the CA that signed a certificate. A key on another host signs only for kubelets and etcd, or a worker could have an
 * administrator's expired certificate renewed by posing as a master.
 */
function findSigner(
  { hosts }: ObservedCluster,
  host: ObservedHost,
  certificate: HostCertificate,
  now: number,
): Signer | undefined {
  const isKubelet = /^O=system:nodes, CN=system:node:[^,]+$/.test(certificate.subject);
  const signers = [host, ...hosts].flatMap((holder) =>
    holder.certificates
      .filter(({ keyPath, users, notAfter }) => keyPath !== undefined && users.includes('authority') && notAfter > now + DAY)
      .map((authority) => ({ host: holder, authority })),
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

export type HostFilter = (host: ObservedHost) => boolean;

/** How another operation extends a renewal. */
interface RenewalOptions {
  readonly only?: HostFilter | undefined;
  /** Components that restart even if their own certificates stay. */
  readonly alsoRestart?: (host: ObservedHost) => readonly Component[];
  /** The files that it replaces. */
  readonly alsoReplaced?: (host: ObservedHost) => readonly string[];
  /** Plans the work on the hosts that are discovered only after the API has come back. */
  readonly planOthers?: (context: CareContext, only: HostFilter) => CarePlan | Promise<CarePlan>;
}

/** Plans the renewal of the leaf certificates that expire within a year. Their keys, names, extensions and lifetimes stay. */
export function planRenewal(context: CareContext, options: RenewalOptions = {}): CarePlan {
  const {
    only = () => true,
    alsoRestart,
    alsoReplaced,
    planOthers = (later: CareContext, filter: HostFilter) => planRenewal(later, { only: filter }),
  } = options;
  const { cluster, nodeOf, signal } = context;
  const now = Date.now();
  const examined = cluster.hosts.filter(only).map((host) => {
    const due = host.certificates
      .filter((one) => !one.isCa && isDue(one, now))
      .map((certificate) => ({ certificate, signer: findSigner(cluster, host, certificate, now) }));
    const renewals = due
      .flatMap(({ certificate, signer }) => (signer ? [{ certificate, signer }] : []))
      .filter(
        ({ certificate, signer }) =>
          certificate.users.length > 0 || (isEtcdAuthority(signer) && etcdClientFile.test(certificate.path)),
      )
      .filter(
        (renewal) =>
          renewal.certificate.notAfter < now + DAY || validityOf(renewal, now).notAfter > renewal.certificate.notAfter + DAY,
      );
    const users = [
      ...renewals.flatMap(({ certificate }) => certificate.users),
      ...findStaleComponents(host),
      ...findUnstartedKubelet(host),
      ...(alsoRestart?.(host) ?? []),
    ];
    const replaced = [...renewals.map(({ certificate }) => certificate.path), ...(alsoReplaced?.(host) ?? [])];
    const components = users.filter((user) => user !== 'authority' && user !== 'administrator');
    const restarts = [...new Set([...components, ...findPodsToRestart(host, replaced).map(({ name }) => name)])];
    const paths = due.flatMap(({ certificate, signer }) => (!signer && certificate.users.length > 0 ? [certificate.path] : []));
    return { work: { ...host, renewals, restarts }, paths };
  });
  const unsigned = examined.flatMap(({ work, paths }) =>
    paths.length > 0 ? [problem('adopt.no-authority', { paths }, { host: work.entry.name })] : [],
  );
  const work = examined
    .map((one): HostWork => one.work)
    .filter(({ renewals, restarts }) => renewals.length + restarts.length > 0);
  if (work.length === 0) throwAll(unsigned);
  throwAll(
    work.flatMap(({ skew, entry }) =>
      Math.abs(skew) > maxSkewMs
        ? [problem('adopt.clock', { minutes: Math.round(Math.abs(skew) / MINUTE) }, { host: entry.name })]
        : [],
    ),
  );
  const controlPlane = work.filter((host) => isMaster(host) || host.etcd !== undefined);
  const { batches, blockers } = planRestarts(cluster, controlPlane, ({ restarts }) => restarts.includes('etcd'));
  throwAll(blockers);
  const signed = new Map<Renewal, string>();
  const renewOn = (hosts: readonly HostWork[]) => [
    ...stepOn(
      'replace-certificates',
      hosts.filter(({ renewals }) => renewals.length > 0),
      hosts.flatMap(({ renewals }) => renewals.map(({ certificate }) => certificate.path)),
      async (host) => {
        for (const renewal of host.renewals)
          await replaceCertificate(nodeOf(host), renewal.certificate, signed.get(renewal) ?? '', signal);
      },
    ),
    ...stepOn(
      'restart',
      hosts.filter(({ restarts }) => restarts.length > 0),
      hosts.flatMap(({ restarts }) => restarts),
      (host) => restart(nodeOf(host), host, signal),
    ),
    ...stepOn(
      'await-ready',
      hosts.filter((host) => controlPlane.includes(host)),
      [],
      async (host) => {
        await awaitReady(context, host);
        await awaitOtherPods(nodeOf(host), host, signal);
      },
    ),
  ];
  const renewals = work.flatMap((host) => host.renewals);
  const members = listUnrecognisedMembers(cluster);
  if (members.length === 0 && !cluster.hosts.some(({ etcd }) => etcd)) members.push('--etcd-servers');
  const warnings = [
    ...unsigned,
    ...(members.length > 0 ? [problem('adopt.etcd-left-out', { members })] : []),
    ...unreachableProblems(cluster),
    // without the API, and without work that brings it back, nodes may be unknown
    ...(cluster.objects === undefined && controlPlane.length === 0 ? [problem('adopt.api-down', {})] : []),
  ];
  const leftOut: Problem[] = [];
  const renewOthers = async () => {
    const known = new Set(cluster.hosts.map((host) => nodeOf(host).host));
    const plan = await planOthers(
      { ...context, cluster: await context.observe(signal) },
      (host) => !known.has(nodeOf(host).host),
    );
    for (const step of plan.steps) await step.run();
    await plan.finish?.();
    leftOut.push(...plan.warnings);
  };
  const awaitEndpoint = (host: HostWork) => {
    const findUnready = async () => {
      const ready = await queryReady(nodeOf(host), host, [], signal);
      return ready.ok ? undefined : ([host.endpoint?.url ?? 'endpoint', ready] as const);
    };
    return pollUntilReady(nodeOf(host), findUnready, signal);
  };
  return {
    steps: [
      ...(renewals.length === 0
        ? []
        : [{ step: 'sign' as const, hosts: [], details: [], run: () => sign(context, renewals, signed) }]),
      ...batches.flatMap(renewOn),
      ...renewOn(work.filter((host) => !controlPlane.includes(host))),
      ...(cluster.objects === undefined && controlPlane.length > 0
        ? [{ step: 'renew-others' as const, hosts: [], details: [], run: renewOthers }]
        : []),
      ...stepOn('await-endpoint', controlPlane.filter(isMaster), [], awaitEndpoint),
    ],
    notices: controlPlane.length === 0 ? [] : ['api-interrupted', 'copied-kubeconfigs'],
    warnings,
    // what turned out only while it ran
    finish: () => Promise.resolve(leftOut).then(throwAll),
  };
}

/** Waits for the restarted pods that were running, so that a VIP does not lose one holder after the other. */
async function awaitOtherPods(node: Node, host: HostWork, signal: AbortSignal): Promise<void> {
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

/** Signs all certificates before any is replaced. The CAs' keys are only held in memory. */
async function sign({ nodeOf, signal }: CareContext, renewals: readonly Renewal[], signed: Map<Renewal, string>): Promise<void> {
  const keys = new Map<HostCertificate, KeyObject | undefined>();
  for (const renewal of renewals) {
    const { host, authority } = renewal.signer;
    if (!keys.has(authority)) keys.set(authority, await readAuthorityKey(nodeOf(host), authority, signal));
    const [key, old] = [keys.get(authority), parseCertificatePem(renewal.certificate.pem)];
    const parts = parseCertificateParts(old);
    if (!key || !parts)
      throw new ProblemError(problem('adopt.no-authority', { paths: [renewal.certificate.path] }, { host: host.entry.name }));
    const { notBefore, notAfter } = validityOf(renewal, Date.now());
    const validity = { notBefore: new Date(notBefore), notAfter: new Date(notAfter) };
    const issuer = encodedSubject(parseCertificatePem(authority.pem));
    signed.set(renewal, signCertificate({ ...parts, issuer, publicKey: old.publicKey, validity }, key));
  }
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
