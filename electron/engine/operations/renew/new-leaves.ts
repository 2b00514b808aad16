import type { Leaf } from '../../../../shared/cluster/certificates/leaves.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { outsideUrl } from '../../../../shared/spec/resolve.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { savedAuthorities, signerIn } from '../../secrets/pki/authorities.ts';
import { type ClusterPki, trustOf } from '../../secrets/pki/cluster-pki.ts';
import { lasting } from '../../secrets/pki/identities.ts';
import { kubeconfig } from '../../secrets/pki/kubeconfig.ts';
import { issue } from '../../secrets/pki/leaf.ts';

/**
 * Reissues these leaf certificates, signed by the cluster's existing CAs. `now` is the time on the operator's machine. Save the
 * result before any of it is sent to a host.
 * @throws {ProblemError} `pki.authority-*`, `certificates.none`
 */
export async function withNewLeaves(
  storedPki: ClusterPki,
  spec: ClusterSpec,
  leaves: readonly Leaf[],
  now: Date,
  signal: AbortSignal,
): Promise<ClusterPki> {
  const authorities = savedAuthorities(
    (names) => ({ certificate: storedPki.certificates[names.certificate], key: storedPki.secrets[names.key] }),
    now,
  );
  if (!authorities) throw new ProblemError(problem('certificates.none', { path: spec.name }));
  const result: ClusterPki = { certificates: { ...storedPki.certificates }, secrets: { ...storedPki.secrets } };
  const distinct = new Map(leaves.map((leaf) => [leaf.names.certificate, leaf]));
  await Promise.all(
    [...distinct.values()].map(async ({ names, signer, identity, on }) => {
      signal.throwIfAborted();
      const { algorithm, validity } = spec.certificates;
      const issued = await issue(signerIn(authorities, signer), { ...identity, ...lasting(validity.leaves) }, now, algorithm);
      result.certificates[names.certificate] = issued.certificate;
      result.secrets[names.key] = issued.key;
      if (names.kubeconfig === undefined) return;
      const server = outsideUrl(spec);
      const target = { cluster: spec.name, server, ...trustOf({ on }, storedPki.certificates) };
      result.secrets[names.kubeconfig] = kubeconfig({ ...target, user: identity.commonName, ...issued });
    }),
  );
  return result;
}
