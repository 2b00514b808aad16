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
 * Creates these certificates again, signed by the cluster's CAs, which do not change. `clock` is the operator's clock. Store the
 * result before any part of it leaves this machine.
 * @throws {ProblemError} `pki.authority-*`, `certificates.none`
 */
export async function withNewLeaves(
  kept: ClusterPki,
  spec: ClusterSpec,
  leaves: readonly Leaf[],
  clock: Date,
  signal: AbortSignal,
): Promise<ClusterPki> {
  const authorities = savedAuthorities(
    (names) => ({ certificate: kept.certificates[names.certificate], key: kept.secrets[names.key] }),
    clock,
  );
  if (!authorities) throw new ProblemError(problem('certificates.none', { path: spec.name }));
  const result: ClusterPki = { certificates: { ...kept.certificates }, secrets: { ...kept.secrets } };
  const distinct = new Map(leaves.map((leaf) => [leaf.names.certificate, leaf]));
  await Promise.all(
    [...distinct.values()].map(async ({ names, signer, identity, on }) => {
      signal.throwIfAborted();
      const { algorithm, validity } = spec.certificates;
      const made = await issue(signerIn(authorities, signer), { ...identity, ...lasting(validity.leaves) }, clock, algorithm);
      result.certificates[names.certificate] = made.certificate;
      result.secrets[names.key] = made.key;
      if (names.kubeconfig === undefined) return;
      const server = outsideUrl(spec);
      const towards = { cluster: spec.name, server, ...trustOf({ on }, kept.certificates) };
      result.secrets[names.kubeconfig] = kubeconfig({ ...towards, user: identity.commonName, ...made });
    }),
  );
  return result;
}
