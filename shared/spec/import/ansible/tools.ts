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
   * The fields of the draft with the variables for them; a dot leads into a map. The first variable that exists is used. `isOn` is a
   * variable that may switch it off.
   */
  readonly settings: readonly (readonly [field: ClusterField, variable: string, isOn?: string])[];
  /** Variables whose text holds further settings, with their readers. */
  readonly embedded?: Readonly<Record<string, (text: string) => ImportResult | undefined>>;
}
