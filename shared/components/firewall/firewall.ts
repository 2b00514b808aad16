/**
 * Traffic that a host's firewall must allow, as one line: protocol, port and source network. VRRP and IPIP have no port. An `icmpv6` rule has
 * a message type in place of the port. A rule has the IP family of its network. `from`
 * and `to` rules allow forwarded pod traffic. A `routed` rule names the NIC on which unencapsulated pod traffic arrives, and the
 * pods' NIC. Only firewalld needs a `routed` rule in addition to the `to` rule.
 */
export type Rule =
  | `${'tcp' | 'udp'} ${number} ${string}`
  | `${'vrrp' | 'ipip' | 'from' | 'to'} - ${string}`
  | `routed ${string} ${string}`
  | `icmpv6 ${(typeof icmpv6Types)[number]} ::/0`;

/** The ICMPv6 messages without which IPv6 does not work, by their names in firewalld and ip6tables. */
export const icmpv6Types = ['packet-too-big', 'neighbour-solicitation', 'neighbour-advertisement'] as const;

/** A firewall that may run on a host. */
export interface Firewall {
  readonly id: string;
  /** The systemd units that load its rules. */
  readonly units: readonly string[];
  /**
   * POSIX shell functions that read one rule per line, where ID is the firewall's `id`. `missing_ID` prints the rules that are
   * not fully in force, `add_ID` adds rules, and `drop_ID` removes rules. Changes apply at once and drop no connection.
   */
  readonly functions: string;
}
