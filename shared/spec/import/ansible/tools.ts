import type { FileKind } from '../../../problems/file-kinds.ts';
import type { ClusterField, ImportResult } from '../found.ts';

/** An installer based on Ansible: how its inventories are recognised, and which variables contain the cluster's settings. */
export interface AnsibleTool {
  readonly kind: FileKind;
  /** Names of groups that only occur in its inventories. */
  readonly groups: RegExp;
  /** Names of variables that only this installer has. */
  readonly variables: RegExp;
  /**
   * Maps draft fields to variables; a dot selects a key of a map. The first variable that exists is used. `enabledBy` names a
   * variable that may disable the setting.
   */
  readonly settings: readonly (readonly [field: ClusterField, variable: string, enabledBy?: string])[];
  /** Parsers for variables whose text holds further settings, by variable name. */
  readonly embedded?: Readonly<Record<string, (text: string) => ImportResult | undefined>>;
}
