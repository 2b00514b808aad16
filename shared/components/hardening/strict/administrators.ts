import { yaml } from '../../../model/text/yaml.ts';

// Facts: GB/T 22239-2019 (等级保护), 8.1.5, asks for separate system, security and audit administrators;
// https://kubernetes.io/docs/concepts/security/rbac-good-practices/ lists the rights that lead to all others.

const rbac = 'rbac.authorization.k8s.io';
const read = ['get', 'list', 'watch'];
const write = [...read, 'create', 'update', 'patch', 'delete'];
const may = (verbs: readonly string[], group: string, ...resources: string[]) => ({ apiGroups: [group], resources, verbs });
const readsRoles = may(read, rbac, 'roles', 'rolebindings', 'clusterroles', 'clusterrolebindings');

/** What each group may do besides `view`. None reads Secrets or starts pods: in kube-system either would give it every right. */
const duties = {
  'barque:system-admins': [
    may([...read, 'update', 'patch'], '', 'nodes'),
    may(['create'], '', 'pods/eviction'),
    may(['delete'], '', 'pods'),
    may(['update', 'patch'], 'apps', 'deployments/scale', 'statefulsets/scale'),
    may(write, '', 'persistentvolumes', 'resourcequotas', 'limitranges'),
    may(write, 'storage.k8s.io', 'storageclasses'),
  ],
  'barque:security-admins': [
    readsRoles,
    may(write, rbac, 'rolebindings'),
    { ...may(['bind'], rbac, 'clusterroles'), resourceNames: ['admin', 'edit', 'view'] },
    // their labels choose the level of pod security
    may(['create', 'update', 'patch'], '', 'namespaces'),
    may(write, 'networking.k8s.io', 'networkpolicies'),
  ],
  'barque:audit-admins': [
    readsRoles,
    may(read, '', 'nodes', 'persistentvolumes'),
    may(read, 'certificates.k8s.io', 'certificatesigningrequests'),
  ],
};

const binding = (name: string, group: string, role: string) => ({
  apiVersion: `${rbac}/v1`,
  kind: 'ClusterRoleBinding',
  metadata: { name },
  roleRef: { apiGroup: rbac, kind: 'ClusterRole', name: role },
  subjects: [{ apiGroup: rbac, kind: 'Group', name: group }],
});

/** The roles of three groups of administrators. `barque kubeconfig --group` makes a person a member. */
export const administrators = (): string =>
  yaml(
    ...Object.entries(duties).flatMap(([group, rules]) => [
      { apiVersion: `${rbac}/v1`, kind: 'ClusterRole', metadata: { name: group }, rules },
      binding(group, group, group),
      binding(`${group}:view`, group, 'view'),
    ]),
  );
