import { layout } from './layout.ts';

/** The kubeconfigs on kubeadm's nodes; each contains a client's private key. */
const kubeconfigs = [
  layout.adminConf,
  layout.superAdminConf,
  '/etc/kubernetes/controller-manager.conf',
  '/etc/kubernetes/scheduler.conf',
  '/etc/kubernetes/kubelet.conf',
];

/** Root's private key for passwordless SSH between nodes, if the spec sets `mutualTrust`. */
// Existing nodes use this name. ssh detects the key type from the content.
export const nodeSshKeyFile = '/root/.ssh/barque_ed25519';

/**
 * Whether a file on a node may contain a private key: a kubeconfig, anything in a pki directory, or root's node-to-node SSH key.
 * Such files are never backed up, so that replacing or removing one destroys the old key.
 */
export const mayContainKeys = (path: string): boolean =>
  path.includes('/pki/') || /^\/etc\/kubernetes\/[^/]+\.conf$/.test(path) || path === nodeSshKeyFile;

/** The paths where earlier Barque versions backed up key files on a node. */
export const legacyKeyBackups = ({ master }: { readonly master: boolean }): readonly string[] =>
  [nodeSshKeyFile, ...(master ? [layout.kubernetesPki, layout.etcdPki, ...kubeconfigs] : [])].map(
    (path) => `${layout.state}/before/kept${path}`,
  );
