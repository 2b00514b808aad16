import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { endpointUrl } from '../../../../shared/spec/resolve.ts';
import { loadAuthorities } from './authorities.ts';
import type { ClusterPki } from './cluster-pki.ts';
import { kubeconfig } from './kubeconfig.ts';
import { type Identity, issue } from './leaf.ts';

/**
 * The join credential of a node: a kubeconfig with a client certificate. It is signed when the join begins, so that it cannot expire during a pause or
 * a slow transfer, and it is not saved on the operator's machine.
 * @param identity `joinIdentity` or `manualJoinIdentity`
 * @throws {ProblemError} `pki.authority-*`, `certificates.none`
 */
export async function joinCredential(pki: ClusterPki, spec: ClusterSpec, identity: Identity, now: Date): Promise<string> {
  const authorities = loadAuthorities(
    (names) => ({ certificate: pki.certificates[names.certificate], key: pki.secrets[names.key] }),
    now,
  );
  if (!authorities) throw new ProblemError(problem('certificates.none', { path: spec.name }));
  const { kubernetes } = authorities;
  const { algorithm } = spec.certificates;
  // every join waits for key generation: P-256 takes 1 ms instead of 250 ms, and is stronger than the default RSA-2048
  const issued = await issue(kubernetes, identity, now, algorithm === 'rsa-2048' ? 'ecdsa-p256' : algorithm);
  return kubeconfig({
    cluster: spec.name,
    server: endpointUrl(spec),
    user: identity.commonName,
    // kubeadm installs this CA certificate on the node, so it has to be the same as on the masters
    ca: kubernetes.certificate,
    ...issued,
  });
}
