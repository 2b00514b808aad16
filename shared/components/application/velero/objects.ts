import { document, secret } from '../../../model/content.ts';
import { layout } from '../../../model/layout.ts';
import { hashRevision } from '../../../model/text/revision.ts';
import type { CommandResource } from '../../../plan/resources/command.ts';
import type { Resource } from '../../../plan/resources/resource.ts';
import { secretKey } from '../../../plan/resources/secret.ts';
import type { ApplicationContext } from '../application.ts';
import { daemonSet, deployController, imageName, rbacRule } from '../controller.ts';
import { applyObjects, waitForPods } from '../from-manifest.ts';

// Sources: https://velero.io/docs/v1.18/file-system-backup/ and .../api-types/; backupstoragelocation.md of
// velero-plugin-for-aws. Velero finds its Deployment, its DaemonSet and their volumes by the names used here.

export const name = 'velero';
export const nodeAgent = 'node-agent';
export const repository = 'docker.io/velero/velero';
export const pluginRepository = 'docker.io/velero/velero-plugin-for-aws';
export const secretName = 'velero.secret-key';
const caSecret = 's3-ca';

interface Settings {
  readonly url: string;
  readonly bucket: string;
  readonly accessId: string;
  readonly region: string;
  readonly ca?: string | undefined;
  readonly hour: number;
  readonly days: number;
}

/** A backup of etcd has all that these need. */
const excludedNamespaces = ['kube-*', 'alerts', name];

const fromField = (variable: string, fieldPath: string): object => ({ name: variable, valueFrom: { fieldRef: { fieldPath } } });
const env = [
  fromField('VELERO_NAMESPACE', 'metadata.namespace'),
  ...['VELERO_SCRATCH_DIR', 'HOME'].map((variable) => ({ name: variable, value: '/scratch' })),
];
const emptyDirs = (...names: readonly string[]) => ({
  volumes: names.map((one) => ({ name: one, emptyDir: {} })),
  mounts: names.map((one) => ({ name: one, mountPath: `/${one}` })),
});

function nodeAgents({ bundle, kubeletRoot }: ApplicationContext): object {
  const { volumes, mounts } = emptyDirs('scratch');
  const container = {
    ...{ name: nodeAgent, image: imageName(bundle, repository), imagePullPolicy: 'IfNotPresent' },
    ...{ command: ['/velero', nodeAgent, 'server'], env: [...env, fromField('NODE_NAME', 'spec.nodeName')] },
    resources: { requests: { cpu: '10m', memory: '64Mi' } },
    volumeMounts: [...mounts, { name: 'host-pods', mountPath: '/host_pods', mountPropagation: 'HostToContainer' }],
  };
  const pod = {
    ...{ serviceAccountName: name, securityContext: { runAsUser: 0 }, containers: [container] },
    volumes: [...volumes, { name: 'host-pods', hostPath: { path: `${kubeletRoot}/pods` } }],
  };
  return daemonSet({ name: nodeAgent, namespace: name }, pod, {}, { name: nodeAgent, role: nodeAgent });
}

/** Names what was checked: the settings, and the version of the Secret with the key. */
const readRevision = `revision=$1-$(shift && "$@" get secret ${secretName} -o 'jsonpath={.metadata.resourceVersion}')\nshift`;

const isCheckedScript = `${readRevision}\ntest "$("$@" get bsl default -o 'jsonpath={.metadata.annotations.barque/checked}')" = "$revision"`;

/** Has Velero try the store again, and waits for the result. An earlier one may be about other settings. */
const checkScript = String.raw`${readRevision}
"$@" patch bsl default --type=merge -p '{"status":null}' >/dev/null || exit
while sleep 2; do
  result=$("$@" get bsl default -o 'jsonpath={.status.phase}: {.status.message}')
  case $result in
    Available*) exec "$@" annotate --overwrite bsl default "barque/checked=$revision" ;;
    Unavailable*) echo "$result" && exit 1 ;;
  esac
done`;

function checkStore(revision: string): CommandResource {
  const kubectl = [layout.kubectl, '--kubeconfig', layout.adminConf, '--namespace', name, '--request-timeout', '10s'];
  return {
    kind: 'command',
    unit: 'check-s3-store',
    argv: ['sh', '-c', checkScript, 'check-s3-store', revision, ...kubectl],
    done: ['sh', '-c', isCheckedScript, 'check-s3-store', revision, ...kubectl],
    dependsOnEarlier: true,
    diagnostics: [[...kubectl, 'logs', `deployment/${name}`, '--tail=3']],
    timeoutSeconds: 240,
    undo: 'none-needed',
  };
}

export function deployVelero(settings: Settings, context: ApplicationContext): Resource[] {
  const { url, bucket, accessId, region, ca, hour, days } = settings;
  const { bundle, clusterName } = context;
  const { volumes, mounts } = emptyDirs('plugins', 'scratch', 'tmp');
  const object = (kind: string, objectName: string, spec: object): object => ({
    ...{ apiVersion: 'velero.io/v1', kind, metadata: { name: objectName, namespace: name }, spec },
  });
  const location = {
    ...{ provider: 'aws', default: true, credential: { name: secretName, key: secretKey } },
    objectStorage: { bucket, prefix: clusterName, ...(ca !== undefined && { caCertRef: { name: caSecret, key: secretKey } }) },
    // many stores reject the checksums that AWS's SDK sends by default
    config: { region, s3Url: url.replace(/\/$/, ''), s3ForcePathStyle: 'true', checksumAlgorithm: '' },
  };
  const schedule = {
    schedule: `0 ${hour} * * *`,
    template: { excludedNamespaces, ttl: `${days * 24}h0m0s`, snapshotVolumes: false },
  };
  return [
    ...deployController(bundle, {
      ...{ name, repository, replicas: 1, isPrivileged: true },
      // it restores objects of any kind
      rules: [rbacRule(['*'], '*', '*')],
      container: {
        ...{ command: ['/velero', 'server', '--default-volumes-to-fs-backup'], env, volumeMounts: mounts },
        ports: [{ name: 'metrics', containerPort: 8085 }],
        resources: { requests: { cpu: '50m', memory: '128Mi' } },
      },
      pod: {
        volumes,
        initContainers: [
          {
            ...{ name: 's3-plugin', image: imageName(bundle, pluginRepository), imagePullPolicy: 'IfNotPresent' },
            volumeMounts: [{ name: 'plugins', mountPath: '/target' }],
          },
        ],
      },
      objects: [nodeAgents(context)],
      secrets: [
        {
          name: secretName,
          content: document`[default]\naws_access_key_id=${accessId}\naws_secret_access_key=${secret(secretName)}\n`,
        },
        ...(ca === undefined ? [] : [{ name: caSecret, content: ca }]),
      ],
    }),
    waitForPods(name, [nodeAgent]),
    applyObjects(
      'velero-store.yaml',
      object('BackupStorageLocation', 'default', location),
      object('Schedule', 'daily', schedule),
    ),
    checkStore(hashRevision(JSON.stringify([location, accessId, ca]))),
  ];
}
