import type { Role } from '../cluster-spec.ts';

/** The values of the node table's column of roles: one for each combination. Drafts store them. */
export const allRowRoles = ['worker', 'master', 'both', 'etcd', 'master+etcd', 'worker+etcd', 'both+etcd'] as const;
export type RowRoles = (typeof allRowRoles)[number];

const specRoles: Readonly<Record<RowRoles, readonly Role[]>> = {
  worker: ['worker'],
  master: ['master'],
  both: ['master', 'worker'],
  etcd: ['etcd'],
  'master+etcd': ['master', 'etcd'],
  'worker+etcd': ['worker', 'etcd'],
  'both+etcd': ['master', 'worker', 'etcd'],
};

export const toSpecRoles = (roles: RowRoles): Role[] => [...specRoles[roles]];

/** The value for a list of roles in any order; undefined for an empty one. */
export const toRowRoles = (roles: readonly Role[]): RowRoles | undefined =>
  allRowRoles.find(
    (one) => new Set(roles).size === specRoles[one].length && roles.every((role) => specRoles[one].includes(role)),
  );

export const hasRole = ({ roles }: { readonly roles?: RowRoles | undefined }, role: Role): boolean =>
  roles !== undefined && specRoles[roles].includes(role);

/** As the spec names them, in both languages: `master, etcd`. */
export const formatRoles = (roles: RowRoles): string => specRoles[roles].join(', ');
