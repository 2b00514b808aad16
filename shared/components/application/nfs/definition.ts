import { z } from 'zod';
import { tags } from '../../../catalog/releases.ts';
import { repositories } from '../../../catalog/repositories.ts';
import { withFormat } from '../../../model/format.ts';
import { addressOrName, path as absolutePath } from '../../../model/scalars.ts';
import { setting } from '../../../model/setting.ts';
import { application } from '../application.ts';
import { deployController, imageName, rbacRule, readVerbs } from '../controller.ts';

// Sources: README.md of kubernetes-sigs/nfs-subdir-external-provisioner.

const name = 'nfs-volumes';
const repository = 'registry.k8s.io/sig-storage/nfs-subdir-external-provisioner';
const provisioner = 'k8s-sigs.io/nfs-subdir-external-provisioner';

const exportMount = { name: 'export', mountPath: '/persistentvolumes' };
// as root, with the default capabilities: the directories belong to the users of other pods
const securityContext = { allowPrivilegeEscalation: false };

/** The provisioner starts on an export that it cannot write to, which is the servers' default, and then leaves every claim Pending. */
const writeCheck = (image: string): object => ({
  name: 'check-export',
  image,
  imagePullPolicy: 'IfNotPresent',
  command: ['sh', '-c', 'mkdir -p "$0" && rmdir "$0"', `${exportMount.mountPath}/.barque-check`],
  terminationMessagePolicy: 'FallbackToLogsOnError',
  volumeMounts: [exportMount],
  securityContext,
});

function parseExport(exported: string): { readonly server: string; readonly path: string } {
  const [server = '', ...rest] = exported.split(':');
  return { server, path: rest.join(':') };
}

const nfsExport = z.string(withFormat('nfsExport')).refine((text) => {
  const { server, path } = parseExport(text);
  return addressOrName.safeParse(server).success && (path === '/' || absolutePath.safeParse(path).success);
}, withFormat('nfsExport'));

/** Volumes as directories on an existing NFS server. Pods on any node can use them. */
export const nfs = application({
  id: 'nfs',
  schema: z.strictObject({
    kind: z.literal('nfs'),
    export: setting(nfsExport, { about: { en: 'the export on your NFS server', zh: 'NFS 服务器上的共享目录' } }),
    default: setting(z.boolean().default(false), {
      about: { en: 'whether this is the default StorageClass', zh: '未指定存储类的 PVC 是否使用它' },
    }),
  }),
  name: { en: 'NFS persistent volumes', zh: 'NFS 服务器上的存储卷' },
  fields: {
    export: {
      label: { en: 'Exported directory', zh: 'NFS 共享目录' },
      hint: {
        en: 'For example 10.0.0.9:/data/k8s. It must be writable by root on every node.',
        zh: '例如 10.0.0.9:/data/k8s。各节点的 root 必须能够写入。',
      },
    },
  },
  images: [{ repository, published: { tag: tags.nfs, licence: 'Apache-2.0' } }],
  steps: [],
  addOn: { manifests: [], requires: {}, probes: { programs: ['mount.nfs'] } },
  resolve: (settings) => {
    const { server, path } = parseExport(settings.export);
    const variables = { PROVISIONER_NAME: provisioner, NFS_SERVER: server, NFS_PATH: path, ENABLE_LEADER_ELECTION: 'false' };
    const storageClass = {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'StorageClass',
      metadata: { name: 'nfs', annotations: { 'storageclass.kubernetes.io/is-default-class': `${settings.default}` } },
      provisioner,
      // the directory of a deleted claim is renamed and kept
      parameters: { archiveOnDelete: 'true' },
    };
    return {
      images: () => [repository],
      apiClients: [{ namespace: name, container: name }],
      findProblems: () => [],
      defaultClass: settings.default ? 'nfs' : undefined,
      hostPrograms: { 'mount.nfs': ['nfs-common', 'nfs-utils'] },
      resources: ({ bundle }) =>
        deployController(bundle, {
          name,
          repository,
          replicas: 1,
          rules: [
            rbacRule(readVerbs, '', 'nodes'),
            rbacRule([...readVerbs, 'create', 'delete'], '', 'persistentvolumes'),
            rbacRule([...readVerbs, 'update'], '', 'persistentvolumeclaims'),
            rbacRule(readVerbs, 'storage.k8s.io', 'storageclasses'),
            rbacRule(['create', 'update', 'patch'], '', 'events'),
          ],
          container: {
            env: Object.entries(variables).map(([variable, value]) => ({ name: variable, value })),
            volumeMounts: [exportMount],
            securityContext,
          },
          pod: {
            securityContext: {},
            initContainers: [writeCheck(imageName(bundle, repositories.busybox))],
            volumes: [{ name: exportMount.name, nfs: { server, path } }],
          },
          objects: [storageClass],
        }),
    };
  },
});
