import { createPublicKey, X509Certificate } from 'node:crypto';
import { expect } from 'vitest';
import { layout } from '../../../../shared/model/layout.ts';
import type { RunEvent } from '../../../../shared/operations/run/event.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { collectCertificateInventory } from '../../cluster/certificates/inventory.ts';
import { loadCertificates } from '../../cluster/material/cluster-material.ts';
import { splitPem } from '../../secrets/pki/inspect.ts';
import type { OperateOptions, Practice } from '../../simulator/practice.fixture.ts';
import { readCaChange } from '../../workspace/ca-change.ts';

const pki = layout.kubernetesPki;

let requests = 0;
export const nextRequestTime = (): string => `20270101-0000${String(requests++ % 60).padStart(2, '0')}`;

const certificatesIn = (text: string) =>
  splitPem(text).flatMap((pem) => (pem.includes('CERTIFICATE') ? [new X509Certificate(pem)] : []));
export const isTrustedBy = (leaf: string, bundle: string): boolean =>
  certificatesIn(bundle).some((ca) => certificatesIn(leaf)[0]?.verify(ca.publicKey) === true);

export const warningCodes = (codes: string[]): OperateOptions => ({
  onPlanned: ({ warnings }) => codes.push(...warnings.map(({ problem }) => problem.code)),
});

/** Cancels a run after the `nth` step whose id starts with `step`. */
export function cancelAt(step: string, nth = 1): OperateOptions {
  let count = 0;
  const abort = new AbortController();
  const observer = (event: RunEvent) => {
    if (event.type === 'step-finished' && event.step.startsWith(step) && ++count === nth) abort.abort();
  };
  return { signal: abort.signal, observer };
}

/** Each certificate that a node presents must be trusted by every node, and each master's tokens by every master. */
export function expectMutualTrust(practice: Practice, spec: ClusterSpec): void {
  const read = (host: string, path: string): string => practice.onHost(host).readFile(path) ?? '';
  const hosts = spec.nodes.map(({ name }) => name);
  const masters = spec.nodes.filter(({ roles }) => roles.includes('master')).map(({ name }) => name);
  const etcd = spec.etcd.topology === 'stacked' ? `${pki}/etcd` : layout.etcdPki;
  const pairs = [
    [masters, `${pki}/apiserver.crt`, hosts, `${pki}/ca.crt`],
    [masters, `${pki}/apiserver-kubelet-client.crt`, hosts, `${pki}/ca.crt`],
    [hosts, `${layout.kubeletPki}/kubelet-client-current.pem`, masters, `${pki}/ca.crt`],
    [masters, `${pki}/front-proxy-client.crt`, masters, `${pki}/front-proxy-ca.crt`],
    [masters, `${etcd}/peer.crt`, masters, `${etcd}/ca.crt`],
  ] as const;
  for (const [holders, leaf, peers, ca] of pairs)
    for (const holder of holders)
      for (const peer of peers)
        expect(isTrustedBy(read(holder, leaf), read(peer, ca)), `${peer} trusts ${leaf} of ${holder}`).toBe(true);
  for (const signer of masters) {
    const key = createPublicKey(read(signer, `${pki}/sa.key`));
    for (const peer of masters)
      expect(splitPem(read(peer, `${pki}/sa.pub`)).some((pem) => createPublicKey(pem).equals(key))).toBe(true);
  }
}

/** No CA change is left in the workspace, which has the nodes' certificates, and the cluster is healthy. */
export async function expectSettled(practice: Practice, spec: ClusterSpec): Promise<void> {
  const fleet = await practice.connect(spec);
  const stored = await loadCertificates(practice.workspace);
  const entries = await collectCertificateInventory(spec, stored, fleet, new AbortController().signal).finally(() =>
    fleet.close(),
  );
  expect(entries.filter(({ match }) => match !== 'same')).toEqual([]);
  expect(await readCaChange(practice.workspace.dir)).toBeUndefined();
  expect((await practice.workspace.vault.names()).filter((name) => name.includes('rotation'))).toEqual([]);
  expect((await practice.readStatus(spec)).health?.verdict).toBe('healthy');
  expect((await practice.deploy({ spec })).changes).toBe(0);
}
