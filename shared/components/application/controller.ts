import { findImage } from '../../bundle/find.ts';
import type { BundleManifest } from '../../model/bundle.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { applied, awaited } from './from-manifest.ts';

/** The program of an add-on whose objects Barque makes. Its namespace, account, role and Deployment all have its name. */
export interface Controller {
  readonly name: string;
  /** Of its image. */
  readonly repository: string;
  /** What it may do in the whole cluster. */
  readonly rules: readonly object[];
  /** With one, the old pod ends before the next one starts. */
  readonly replicas: 1 | 2;
  /** Further fields of its container, of its pods, and of their annotations. */
  readonly container: object;
  readonly pod?: object;
  readonly annotations?: Readonly<Record<string, string>>;
  /** Further objects that its pods need. */
  readonly objects?: readonly object[];
}

const rbac = 'rbac.authorization.k8s.io';
export const reading = ['get', 'list', 'watch'] as const;

/** A rule of a role. @param group empty for the core group */
export const may = (verbs: readonly string[], group: string, ...resources: readonly string[]) => ({
  apiGroups: [group],
  resources,
  verbs,
});

/** Gives a controller a role: one of the cluster, or one in another namespace. */
export const bound = (name: string, role: string, namespace?: string) => ({
  apiVersion: `${rbac}/v1`,
  kind: namespace === undefined ? 'ClusterRoleBinding' : 'RoleBinding',
  metadata: { name: `barque:${name}`, ...(namespace !== undefined && { namespace }) },
  roleRef: { apiGroup: rbac, kind: namespace === undefined ? 'ClusterRole' : 'Role', name: role },
  subjects: [{ kind: 'ServiceAccount', name, namespace: name }],
});

/** The service of a controller. */
export const service = (name: string, spec: object) => ({
  ...{ apiVersion: 'v1', kind: 'Service', metadata: { name, namespace: name } },
  spec: { selector: { app: name }, ...spec },
});

const nobody = 65_534;

/** Applies a controller and waits until it runs. Unless it says otherwise, its pods meet the Pod Security Standard `restricted`. */
export function running(bundle: BundleManifest, of: Controller): Resource[] {
  const { name, repository, rules, replicas, container, pod, annotations, objects = [] } = of;
  const [metadata, labels, role] = [{ name, namespace: name }, { app: name }, `barque:${name}`];
  const selector = { matchLabels: labels };
  const spec = {
    serviceAccountName: name,
    securityContext: {
      runAsNonRoot: true,
      runAsUser: nobody,
      runAsGroup: nobody,
      fsGroup: nobody,
      seccompProfile: { type: 'RuntimeDefault' },
    },
    topologySpreadConstraints: [
      { maxSkew: 1, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'ScheduleAnyway', labelSelector: selector },
    ],
    containers: [
      {
        ...{ name, image: findImage(bundle, repository)?.name ?? repository, imagePullPolicy: 'IfNotPresent' },
        securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: ['ALL'] } },
        ...container,
      },
    ],
    ...pod,
  };
  const strategy = { type: replicas === 1 ? 'Recreate' : 'RollingUpdate' };
  const template = { metadata: { labels, ...(annotations && { annotations }) }, spec };
  return [
    applied(
      `add-on-${name}.yaml`,
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name } },
      { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
      { apiVersion: `${rbac}/v1`, kind: 'ClusterRole', metadata: { name: role }, rules },
      bound(name, role),
      ...objects,
      { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { replicas, selector, strategy, template } },
    ),
    awaited(name, [name]),
  ];
}
