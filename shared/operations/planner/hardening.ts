import { hardeningOf } from '../../components/chosen.ts';
import { decrypting, encrypting, encryptionFlag } from '../../components/hardening/strict/encryption.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import type { Site } from '../../cluster/site.ts';
import { flagsOf, hardenedBy } from '../../templates/kubeadm.ts';

type HardeningSite = Pick<Site, 'spec' | 'scope' | 'formerly'>;

/** The path of the API servers' encryption configuration: Barque's, a user-provided one, or none. */
export function encryptionOf(spec: ClusterSpec): string | undefined {
  const prefix = `--${encryptionFlag}=`;
  return flagsOf({ spec, masters: [] }, 'apiServer')
    .find((flag) => flag.startsWith(prefix))
    ?.slice(prefix.length);
}

/** Whether Secrets are encrypted with the key in the vault. */
export const encrypts = (spec: ClusterSpec): boolean => encryptionOf(spec) === encrypting.path;

/** Whether an existing cluster changes its hardening level, or reverts a partly applied one. */
export const changesHardening = ({ scope }: Pick<Site, 'scope'>): boolean =>
  scope.kind === 'follow' && scope.settings.has('hardening');

/** Whether a hardening change turns Secret encryption on or off. A user-provided encryption configuration is left unchanged. */
export function switchesEncryption(site: HardeningSite): boolean {
  const files = new Set(changesHardening(site) ? [site.spec, ...site.formerly].map(encryptionOf) : []);
  return files.size === 2 && files.has(encrypting.path) && files.has(undefined);
}

/**
 * Whether a hardening change applies to a cluster created without hardening. Its etcd accepts weak ciphers, and its kubelets have
 * self-signed certificates.
 */
export const wasUnhardened = (site: HardeningSite): boolean =>
  changesHardening(site) && site.formerly.some(({ hardening }) => hardening === undefined);

/** The files that hardening adds for a master's API server. */
export const hardeningFiles = (site: HardeningSite): Resource[] => [
  ...(hardeningOf(site.spec.hardening)?.masters(hardenedBy(site.spec)).resources ?? []),
  ...(switchesEncryption(site) ? [decrypting] : []),
];
