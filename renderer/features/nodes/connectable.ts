import type { NodeDraft } from '../../../shared/spec/draft/draft.ts';
import type { NeededSecret } from '../../../shared/spec/draft/secret-names.ts';
import type { Hosts } from '../../store/hosts.ts';
import type { FieldProblems } from './field-problems.ts';

/** The columns that are required for connecting. */
const connectionColumns = ['name', 'address', 'port', 'access'];

/**
 * The names of the nodes that are ready for an SSH connection and have not been tried since their last edit. A ready node has a
 * name, a valid address, and every secret of its login in the vault.
 */
export function findConnectableNodes(
  nodes: readonly NodeDraft[],
  hosts: Hosts,
  errors: FieldProblems,
  requiredSecrets: readonly NeededSecret[],
  storedSecrets: ReadonlySet<string>,
): string[] {
  const missing = requiredSecrets.filter(({ name }) => !storedSecrets.has(name)).map(({ location }) => location);
  const isCommonLoginInvalid = ['access', 'bastion'].some((part) =>
    [...errors.keys()].some((path) => path === part || path.startsWith(`${part}.`)),
  );
  const bastionMissing = missing.some(({ node, field }) => node === undefined && field.startsWith('bastion'));
  const commonMissing = missing.some(({ node, field }) => node === undefined && field.startsWith('access'));
  return nodes
    .filter(({ key, name, address, access }) => {
      if (name.trim() === '' || address.trim() === '' || hosts.has(name)) return false;
      if (bastionMissing || isCommonLoginInvalid || (access === undefined && commonMissing)) return false;
      if (missing.some(({ node }) => node === key)) return false;
      return !connectionColumns.some((column) =>
        [...errors.keys()].some((path) => path === `${key}/${column}` || path.startsWith(`${key}/${column}.`)),
      );
    })
    .map(({ name }) => name);
}
