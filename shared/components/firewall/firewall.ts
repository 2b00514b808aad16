/**
 * What a firewall of a host is to let through, as the words of a line: a protocol, a port and the network that it comes from. VRRP and IPIP
 * have no port. `from` and `to` are for packets that the host only forwards: those of pods. `routed` names the NIC at which packets for pods arrive
 * as they are, and the NIC of the pods: only firewalld needs it beside `to`.
 */
export type Rule =
  `${'tcp' | 'udp'} ${number} ${string}` | `${'vrrp' | 'ipip' | 'from' | 'to'} - ${string}` | `routed ${string} ${string}`;

/** A firewall that may run on a host. */
export interface Firewall {
  readonly id: string;
  /** The systemd units that load its rules. */
  readonly units: readonly string[];
  /**
   * POSIX shell: functions that read rules, a line each. `missing_ID` prints those that are not in force everywhere where they must be,
   * `add_ID` adds such rules, and `drop_ID` removes rules. Changes hold at once and cut no connection.
   */
  readonly functions: string;
}
