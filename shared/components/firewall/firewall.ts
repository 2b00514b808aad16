/**
 * Traffic that a host's firewall must allow, as one line: protocol, port and source network. VRRP and IPIP have no port. `from`
 * and `to` are for forwarded packets, those of pods. `routed` names the NIC on which unencapsulated pod traffic arrives, and the
 * pods' NIC: only firewalld needs it besides `to`.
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
   * `add_ID` adds such rules, and `drop_ID` removes rules. Changes apply at once and drop no connection.
   */
  readonly functions: string;
}
