import { leavesOf } from '../../../../shared/cluster/certificates/leaves.ts';
import { unsurveyed } from '../../../../shared/cluster/certificates/unsurveyed.ts';
import type { CertificateSummary } from '../../../../shared/contract/hand-over.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { isUserCertificate } from '../../../../shared/model/pki-names.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { certificateIn, describe } from '../../secrets/pki/inspect.ts';

/**
 * The fields of the certificates that a workspace keeps, by name: CAs, those of the cluster's nodes, and those of users. Join credentials are not
 * kept, and those of nodes that have left do not count. @throws {ProblemError} `workspace.broken`
 */
export function summariesOf(spec: ClusterSpec, certificates: Readonly<Record<string, string>>): CertificateSummary[] {
  const leaves = leavesOf(unsurveyed(spec));
  return Object.entries(certificates)
    .filter(
      ([name]) => leaves.some(({ names }) => names.certificate === name) || isUserCertificate(name) || authorities.test(name),
    )
    .map(([name, pem]) => {
      const [leaf, ...others] = leaves.filter((one) => one.names.certificate === name);
      // a certificate on several masters (etcd's client) belongs to no single host
      return { name, ...(leaf?.on !== undefined && others.length === 0 ? { host: leaf.on.host } : {}), ...said(name, pem) };
    });
}

/** CAs, and the anchor of one that a company has signed. */
const authorities = /^pki\.[a-z-]+-(ca|anchor)\.crt$/;

function said(name: string, pem: string): Omit<CertificateSummary, 'name' | 'host'> {
  try {
    const { subject, issuer, notBefore, notAfter, sans } = describe(pem);
    return {
      subject,
      issuer,
      notBefore: notBefore.toISOString(),
      notAfter: notAfter.toISOString(),
      authority: certificateIn(pem).ca,
      names: [...sans],
    };
  } catch {
    throw new ProblemError(problem('workspace.broken', { path: `pki/${name}`, reason: 'not a certificate' }));
  }
}
