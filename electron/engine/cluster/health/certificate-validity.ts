import { X509Certificate } from 'node:crypto';
import { compareValidity } from '../../../../shared/cluster/certificates/validity.ts';
import { unmet, truncateReasons } from '../../../../shared/problems/unmet.ts';
import type { CertificateLocation, HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { readCertificateFiles, validityPeriod } from '../certificates/inventory.ts';
import { concurrently } from '../../util/concurrently.ts';
import type { HealthProbe, Nodes } from './probe.ts';

/**
 * Checks that every certificate on these hosts has the validity period in the spec. This can take a moment: the first master's
 * kubelet replaces its certificate from kubeadm soon after it starts.
 */
export const certificateValidity =
  (nodes: Nodes, { places: locations }: Extract<HealthCheck, { name: 'certificate-validity' }>): HealthProbe =>
  async (signal) => {
    const found = await concurrently([...nodes], Math.max(1, nodes.size), async ([host, node]) => {
      const files = locations.filter((location) => location.host === host);
      return findMismatches(files, await readCertificateFiles(node, files, signal));
    });
    return truncateReasons(found.flat());
  };

/** Reports a host's certificates that are missing or have the wrong validity period. */
function findMismatches(files: readonly CertificateLocation[], pems: readonly (string | undefined)[]): string[] {
  const certificates = pems.map(tryParsePem);
  const authorities = certificates.flatMap((one) => (one?.ca === true ? [one] : []));
  return files.flatMap(({ host, path, days }, i) => {
    const certificate = certificates[i];
    const location = `${host} ${path}`;
    if (certificate === undefined) return [unmet('no-certificate', location)];
    const signer = authorities.find((one) => one !== certificate && certificate.checkIssued(one));
    const comparison = compareValidity(validityPeriod(certificate), days, signer && validityPeriod(signer));
    return comparison === 'as-specified'
      ? []
      : [unmet('certificate-validity', `${location} ${validityPeriod(certificate).notAfter.slice(0, 10)}`)];
  });
}

function tryParsePem(pem: string | undefined): X509Certificate | undefined {
  try {
    return pem === undefined ? undefined : new X509Certificate(pem);
  } catch {
    return undefined;
  }
}
