import { findImage } from '../../bundle/find.ts';
import type { BundleManifest } from '../../model/bundle.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { applyObjects, waitForPods } from './from-manifest.ts';

/**
 * The Deployment of an add-on whose objects Barque generates. Its namespace, ServiceAccount and ClusterRole have the same name.
 */
export interface Controller {
  readonly name: string;
  /** The repository of its image. */
  readonly repository: string;
  /** The rules of its ClusterRole. */
  readonly rules: readonly object[];
  /** With one replica, the strategy is Recreate. */
  readonly replicas: 1 | 2;
  /** Additional fields of the container. */
  readonly container: object;
  /** Additional fields of the pod spec. */
  readonly pod?: object;
  /** The annotations of the pod template. */
  readonly annotations?: Readonly<Record<string, string>>;
  /** Further objects that its pods need. */
  readonly objects?: readonly object[];
}

const rbac = 'rbac.authorization.k8s.io';
export const readVerbs = ['get', 'list', 'watch'] as const;

/** An RBAC rule. @param group empty for the core group */
export const rbacRule = (verbs: readonly string[], group: string, ...resources: readonly string[]) => ({
  apiGroups: [group],
  resources,
  verbs,
});

/** Binds a controller's ServiceAccount to a ClusterRole, or to a Role in the given namespace. */
export const roleBinding = (name: string, role: string, namespace?: string) => ({
  apiVersion: `${rbac}/v1`,
  kind: namespace === undefined ? 'ClusterRoleBinding' : 'RoleBinding',
  metadata: { name: `barque:${name}`, ...(namespace !== undefined && { namespace }) },
  roleRef: { apiGroup: rbac, kind: namespace === undefined ? 'ClusterRole' : 'Role', name: role },
  subjects: [{ kind: 'ServiceAccount', name, namespace: name }],
});

/** The Service of a controller. */
export const controllerService = (name: string, spec: object) => ({
  ...{ apiVersion: 'v1', kind: 'Service', metadata: { name, namespace: name } },
  spec: { selector: { app: name }, ...spec },
});

const nobody = 65_534;

/** Applies a controller and waits until it runs. By default its pods meet the Pod Security Standard `restricted`. */
export function deployController(bundle: BundleManifest, controller: Controller): Resource[] {
  const { name, repository, rules, replicas, container, pod, annotations, objects = [] } = controller;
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
    applyObjects(
      `add-on-${name}.yaml`,
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name } },
      { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
      { apiVersion: `${rbac}/v1`, kind: 'ClusterRole', metadata: { name: role }, rules },
      roleBinding(name, role),
      ...objects,
      { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { replicas, selector, strategy, template } },
    ),
    waitForPods(name, [name]),
  ];
}
