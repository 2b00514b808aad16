import { X509Certificate } from 'node:crypto';
import { lengthOf } from '../../../../shared/cluster/certificates/validity.ts';
import { unmet, bounded } from '../../../../shared/problems/unmet.ts';
import type { CertificatePlace, HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { readPlaces, timesOf } from '../certificates/inventory.ts';
import { concurrently } from '../../util/concurrently.ts';
import type { HealthProbe, Nodes } from './probe.ts';

/**
 * Every certificate on these hosts is valid for as long as the spec says. The kubelet of the first master replaces the one that
 * kubeadm gave it soon after its start, so this can take a moment.
 */
export const certificateValidity =
  (nodes: Nodes, { places }: Extract<HealthCheck, { name: 'certificate-validity' }>): HealthProbe =>
  async (signal) => {
    const found = await concurrently([...nodes], Math.max(1, nodes.size), async ([host, node]) => {
      const here = places.filter((place) => place.host === host);
      return wrongOf(here, await readPlaces(node, here, signal));
    });
    return bounded(found.flat());
  };

/** The certificates of a host that are not there or not valid as long as they should be. */
function wrongOf(places: readonly CertificatePlace[], texts: readonly (string | undefined)[]): string[] {
  const certificates = texts.map(certificateIn);
  const authorities = certificates.flatMap((one) => (one?.ca === true ? [one] : []));
  return places.flatMap(({ host, path, days }, i) => {
    const certificate = certificates[i];
    const about = `${host} ${path}`;
    if (certificate === undefined) return [unmet('no-certificate', about)];
    const signer = authorities.find((one) => one !== certificate && certificate.checkIssued(one));
    const length = lengthOf(timesOf(certificate), days, signer && timesOf(signer));
    return length === 'as-specified'
      ? []
      : [unmet('certificate-validity', `${about} ${timesOf(certificate).notAfter.slice(0, 10)}`)];
  });
}

function certificateIn(pem: string | undefined): X509Certificate | undefined {
  try {
    return pem === undefined ? undefined : new X509Certificate(pem);
  } catch {
    return undefined;
  }
}
