import type { Component } from '../../../shared/adopt/layout.ts';
import { type HostCertificate, isMaster, isNewerThan, type ObservedHost, processesOf } from '../../../shared/adopt/observed.ts';
import { kubectl } from '../../../shared/model/host-layout.ts';
import { controlPlanePods } from '../../../shared/cluster/control-plane-versions.ts';
import { type Problem, problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import { extendAuthority } from '../secrets/pki/authority.ts';
import { DAY } from '../secrets/pki/certificate.ts';
import { splitPem } from '../secrets/pki/inspect.ts';
import { readAuthorityKey, signedOnce, withCertificate } from './certificate-files.ts';
import { isIssuedBy, ownServerFlag, tryDescribe } from './inspect-host.ts';
import { planRenewal } from './renew.ts';
import { type AdoptedContext, type AdoptedPlan, type AdoptedStep, stepsOn } from './planning.ts';
import { inStages } from '../../../shared/operations/planner/sequence.ts';
import { mustRun } from './host-commands.ts';
import { publishCa } from '../../../shared/plan/steps/renewal.ts';

const lifetime = 3650 * DAY;
/** A CA with more time left than this is not extended, so that a second run has nothing to do. */
const sufficientLifetime = lifetime - 365 * DAY;

/** The certificate that all copies of a CA are to become. */
interface Target extends Pick<HostCertificate, 'pin' | 'subject' | 'notAfter'> {
  readonly pem: (signal: AbortSignal) => Promise<string>;
}

/** Finds, for each CA in use, its extended certificate or the reason why it cannot have one. */
function findTargets({ cluster, nodeOf }: AdoptedContext, now: number): (Target | Problem)[] {
  const copies = cluster.hosts
    .flatMap((host) => host.certificates.filter(({ isCa }) => isCa).map((certificate) => ({ host, certificate })))
    .sort((a, b) => b.certificate.notAfter - a.certificate.notAfter);
  const inUse = copies.filter(
    ({ host, certificate }) => (isMaster(host) || host.etcd) && certificate.users.includes('authority'),
  );
  return [...new Map(inUse.map((copy) => [copy.certificate.pin, copy])).values()].flatMap(
    ({ host, certificate }): (Target | Problem)[] => {
      const { pin, subject, path } = certificate;
      // only the holder of the key can make a certificate that this CA has signed
      const selfSigned = copies.filter(
        ({ certificate: other }) => other.pin === pin && other.subject === subject && isIssuedBy(other.pem, certificate.pem),
      );
      const latest = selfSigned[0]?.certificate;
      if (latest && latest.notAfter > now + sufficientLifetime)
        return [{ pin, subject, notAfter: latest.notAfter, pem: () => Promise.resolve(latest.pem) }];
      if (certificate.notAfter > now + sufficientLifetime) return [];
      const refusal = problem(
        'adopt.cannot-extend',
        { path, reason: latest ? 'no-key' : 'intermediate' },
        { host: host.entry.name },
      );
      const holder = selfSigned.find((copy) => copy.certificate.keyPath !== undefined);
      if (holder === undefined) return [refusal];
      const validity = { notBefore: new Date(holder.certificate.notBefore), notAfter: new Date(now + lifetime) };
      const sign = async (signal: AbortSignal): Promise<string> => {
        const key = await readAuthorityKey(nodeOf(holder.host), holder.certificate, signal);
        if (key === undefined) throw new ProblemError(refusal);
        return extendAuthority(
          { certificate: holder.certificate.pem, key: key.export({ type: 'pkcs8', format: 'pem' }) },
          validity,
        );
      };
      return [{ pin, subject, notAfter: now + lifetime, pem: signedOnce(sign) }];
    },
  );
}

const componentsOf = (host: ObservedHost): Component[] => [
  ...(isMaster(host) ? controlPlanePods : []),
  ...(host.etcd ? (['etcd'] as const) : []),
  ...(host.kubeletServer ? (['kubelet'] as const) : []),
];

/** The components that are older than a CA file on their host: an earlier run ended before it had restarted them. */
function findUnrestarted(host: ObservedHost): Component[] {
  const authorities = host.certificates.filter(({ users }) => users.includes('authority'));
  const hasStaleProcess = (component: Component): boolean => {
    const processes =
      component === 'kubelet' ? host.probe.processes.filter(({ name }) => name === component) : processesOf(host, component);
    return authorities.some((authority) => isNewerThan(host, authority, processes));
  };
  return componentsOf(host).filter(hasStaleProcess);
}

/**
 * Plans ten more years for the CAs. The old and the new certificate of a CA verify the same certificates, so all copies are replaced
 * at once. A renewal then restarts the components, and renews the certificates that expire within a year.
 * @throws {ProblemError} `adopt.cannot-extend` if no CA can be extended; those of `planRenewal`
 */
export async function planExtension(context: AdoptedContext): Promise<AdoptedPlan> {
  const { cluster, isResumed } = context;
  const found = findTargets(context, Date.now());
  const [targets, refusals] = [found.filter((one) => 'pem' in one), found.filter((one) => 'code' in one)];
  const targetOf: TargetOf = ({ pin, subject, notAfter }) =>
    targets.find((target) => target.pin === pin && target.subject === subject && target.notAfter > notAfter);
  // the CA files come last, because their time tells a later run which components have restarted since
  const outdatedOn = (host: ObservedHost) =>
    [...host.embeddedAuthorities, ...host.certificates].flatMap((certificate) =>
      [targetOf(certificate) ?? []].flat().map(({ pem }) => ({ certificate, pem })),
    );
  const isCaChanging = cluster.hosts.some((host) => outdatedOn(host).length > 0);
  const publication = await planPublication(context, targetOf);
  const hasApi = cluster.hosts.some(({ apiServer }) => apiServer?.ok);
  if (!isCaChanging && !(hasApi && publication.length > 0) && !isResumed) throwAll(refusals);
  const renewal = planRenewal(context, {
    expiryOf: (authority) => targetOf(authority)?.notAfter ?? authority.notAfter,
    outdatedOn,
    restartsOn: (host) => (outdatedOn(host).length > 0 ? componentsOf(host) : findUnrestarted(host)),
  });
  const steps = hasApi || renewal.steps.length > 0 ? inStages(renewal.steps, publication) : [];
  return { ...renewal, steps, leftOut: [...refusals, ...(renewal.leftOut ?? [])] };
}

/** Finds the newer certificate for a copy of a CA. */
type TargetOf = (copy: Pick<HostCertificate, 'pin' | 'subject' | 'notAfter'>) => Target | undefined;

/** `kubeadm join` takes the CA from the cluster-info ConfigMap. While the API is down, it counts as outdated. */
async function planPublication(context: AdoptedContext, targetOf: TargetOf): Promise<AdoptedStep[]> {
  const { cluster, nodeOf } = context;
  const master = cluster.hosts.find(({ apiServer }) => apiServer?.ok) ?? cluster.hosts.find(isMaster);
  if (master === undefined) return [];
  const onClusterInfo = (signal: AbortSignal, verb: string, ...args: string[]) => {
    const argv = kubectl(master.layout, ownServerFlag(master), '-n', 'kube-public', verb, 'configmap', 'cluster-info', ...args);
    return mustRun(nodeOf(master), `kubectl ${verb} configmap cluster-info`, 30, argv, signal);
  };
  const findOutdated = async (signal: AbortSignal) => {
    const text = await onClusterInfo(signal, 'get', '--ignore-not-found', '-o', 'jsonpath={.data.kubeconfig}');
    const [, embedded = ''] = /certificate-authority-data: (\S+)/.exec(text) ?? [];
    const [pem = ''] = splitPem(Buffer.from(embedded, 'base64').toString('utf8'));
    const fields = tryDescribe(pem);
    const target = fields && targetOf(fields);
    return target && { text, target, copy: { pem, embedded } };
  };
  const isNeeded = !master.apiServer?.ok || (await findOutdated(context.signal)) !== undefined;
  return stepsOn(context, ['certificates', publishCa], isNeeded ? [master] : [], async (_, __, signal) => {
    const outdated = await findOutdated(signal);
    if (outdated === undefined) return;
    const kubeconfig = withCertificate(outdated.text, outdated.copy, await outdated.target.pem(signal));
    await onClusterInfo(signal, 'patch', '--type=merge', `--patch=${JSON.stringify({ data: { kubeconfig } })}`);
  });
}
