import { hardeningOf } from '../../components/chosen.ts';
import { decrypting, encrypting, encryptionFlag } from '../../components/hardening/strict/encryption.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import type { Site } from '../../cluster/site.ts';
import { flagsOf, hardenedBy } from '../../templates/kubeadm.ts';

type Changing = Pick<Site, 'spec' | 'scope' | 'formerly'>;

/** The file by which the API servers encrypt Secrets: Barque's, the site's own, or none. */
export function encryptionOf(spec: ClusterSpec): string | undefined {
  const start = `--${encryptionFlag}=`;
  return flagsOf({ spec, masters: [] }, 'apiServer')
    .find((flag) => flag.startsWith(start))
    ?.slice(start.length);
}

/** Whether Secrets are encrypted with the key in the vault. */
export const encrypts = (spec: ClusterSpec): boolean => encryptionOf(spec) === encrypting.path;

/** Whether an existing cluster gets another level of hardening, or goes back from one that it got in part. */
export const changesHardening = ({ scope }: Pick<Site, 'scope'>): boolean =>
  scope.kind === 'follow' && scope.settings.has('hardening');

/** Whether that begins or ends the encryption of Secrets. A site that has keys of its own keeps them. */
export function switchesEncryption(site: Changing): boolean {
  const files = new Set(changesHardening(site) ? [site.spec, ...site.formerly].map(encryptionOf) : []);
  return files.size === 2 && files.has(encrypting.path) && files.has(undefined);
}

/** Whether that concerns a cluster that was made without hardening. Its etcd accepts old ciphers, and its kubelets signed their own certificates. */
export const wasUnhardened = (site: Changing): boolean =>
  changesHardening(site) && site.formerly.some(({ hardening }) => hardening === undefined);

/** What a master's API server reads because of hardening. */
export const hardeningFiles = (site: Changing): Resource[] => [
  ...(hardeningOf(site.spec.hardening)?.masters(hardenedBy(site.spec)).resources ?? []),
  ...(switchesEncryption(site) ? [decrypting] : []),
];
