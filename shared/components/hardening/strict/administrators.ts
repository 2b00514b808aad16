import { yaml } from '../../../model/text/yaml.ts';

// Sources: GB/T 22239-2019 (等级保护), 8.1.5, requires separate system, security and audit administrators;
// https://kubernetes.io/docs/concepts/security/rbac-good-practices/ lists the permissions that allow privilege escalation.

const rbac = 'rbac.authorization.k8s.io';
const read = ['get', 'list', 'watch'];
const write = [...read, 'create', 'update', 'patch', 'delete'];
const rule = (verbs: readonly string[], group: string, ...resources: string[]) => ({ apiGroups: [group], resources, verbs });
const readsRoles = rule(read, rbac, 'roles', 'rolebindings', 'clusterroles', 'clusterrolebindings');

/** What each group may do besides `view`. None reads Secrets or starts pods: in kube-system either would make it a cluster admin. */
const rulesByGroup = {
  'barque:system-admins': [
    rule([...read, 'update', 'patch'], '', 'nodes'),
    rule(['create'], '', 'pods/eviction'),
    rule(['delete'], '', 'pods'),
    rule(['update', 'patch'], 'apps', 'deployments/scale', 'statefulsets/scale'),
    rule(write, '', 'persistentvolumes', 'resourcequotas', 'limitranges'),
    rule(write, 'storage.k8s.io', 'storageclasses'),
  ],
  'barque:security-admins': [
    readsRoles,
    rule(write, rbac, 'rolebindings'),
    { ...rule(['bind'], rbac, 'clusterroles'), resourceNames: ['admin', 'edit', 'view'] },
    // a namespace's labels set its Pod Security level
    rule(['create', 'update', 'patch'], '', 'namespaces'),
    rule(write, 'networking.k8s.io', 'networkpolicies'),
  ],
  'barque:audit-admins': [
    readsRoles,
    rule(read, '', 'nodes', 'persistentvolumes'),
    rule(read, 'certificates.k8s.io', 'certificatesigningrequests'),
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
export const administratorRoles = (): string =>
  yaml(
    ...Object.entries(rulesByGroup).flatMap(([group, rules]) => [
      { apiVersion: `${rbac}/v1`, kind: 'ClusterRole', metadata: { name: group }, rules },
      binding(group, group, group),
      binding(`${group}:view`, group, 'view'),
    ]),
  );
