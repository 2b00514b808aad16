import { decryptionConfig, encryptionConfig, encryptionFlag } from '../../components/hardening/encryption.ts';
import { containsSecret } from '../../model/content.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import type { Site } from '../../cluster/site.ts';
import { apiServerFiles, componentFlags } from '../../templates/kubeadm.ts';

type HardeningSite = Pick<Site, 'spec' | 'scope' | 'previousSpecs'>;

/** The path of the API servers' encryption configuration: Barque's, a user-provided one, or none. */
export function encryptionConfigPath(spec: ClusterSpec): string | undefined {
  const prefix = `--${encryptionFlag}=`;
  return componentFlags({ spec, masters: [] }, 'apiServer')
    .find((flag) => flag.startsWith(prefix))
    ?.slice(prefix.length);
}

/** Whether Secrets are encrypted with the key in the vault. */
export const encryptsSecrets = (spec: ClusterSpec): boolean => encryptionConfigPath(spec) === encryptionConfig.path;

/** Whether an existing cluster changes its hardening level, or reverts a partly applied one. */
export const changesHardening = ({ scope }: Pick<Site, 'scope'>): boolean =>
  scope.kind === 'reconcile' && scope.settings.has('hardening');

/** Whether an existing cluster changes `encryptSecrets`, or reverts a partly applied change. */
export const changesEncryption = ({ scope }: Pick<Site, 'scope'>): boolean =>
  scope.kind === 'reconcile' && scope.settings.has('encryptSecrets');

/** Whether a change turns Secret encryption on or off. A user-provided encryption configuration is left unchanged. */
export function switchesEncryption(site: HardeningSite): boolean {
  const files = new Set(changesEncryption(site) ? [site.spec, ...site.previousSpecs].map(encryptionConfigPath) : []);
  return files.size === 2 && files.has(encryptionConfig.path) && files.has(undefined);
}

/**
 * Whether a hardening change applies to a cluster created without hardening. Its etcd accepts weak ciphers, and its kubelets have
 * self-signed certificates.
 */
export const wasUnhardened = (site: HardeningSite): boolean =>
  changesHardening(site) && site.previousSpecs.some(({ hardening }) => hardening === undefined);

/** The files that hardening and encryption add for a master's API server. */
export const hardeningFiles = (site: HardeningSite): Resource[] => [
  ...apiServerFiles(site.spec).resources,
  ...(switchesEncryption(site) ? [decryptionConfig] : []),
];

/** Removes the API server's files that only an earlier spec has. An encryption key stays: older data may still need it. */
export function removeUnusedHardeningFiles({ spec, previousSpecs }: HardeningSite): Resource[] {
  const pathsOf = (one: ClusterSpec): string[] =>
    apiServerFiles(one).resources.flatMap((file) => (file.kind === 'file' && !containsSecret(file.content) ? [file.path] : []));
  const unused = new Set(previousSpecs.flatMap(pathsOf)).difference(new Set(pathsOf(spec)));
  // the spec's `merge` may go on using one
  const overrides = JSON.stringify(spec.merge);
  return [...unused].filter((path) => !overrides.includes(path)).map((path) => ({ kind: 'absent', path }));
}
