import type { Firewall } from '../firewall.ts';

/**
 * A firewall service that loads its rules with iptables-restore: Red Hat's iptables-services, Debian's iptables-persistent.
 * Barque's rules are not saved to the service's rules file: that would also save Kubernetes' rules, which go stale.
 * In the script, `there` lists Barque's existing rules; ip6tables is asked only if a rule is for IPv6.
 */
export const iptables: Firewall = {
  id: 'iptables',
  units: ['iptables.service', 'netfilter-persistent.service'],
  functions: `iptables_rule() {
  verb=$1
  rule="barque $2 $3 $4"
  case $4 in *:*) tables=ip6tables ;; *) tables=iptables ;; esac
  case $2 in
    icmpv6) set -- INPUT -p 58 -m icmp6 --icmpv6-type "$3" ;;
    from) set -- FORWARD -s "$4" ;;
    to) set -- FORWARD -d "$4" ;;
    vrrp) set -- INPUT -s "$4" -p 112 ;;
    ipip) set -- INPUT -s "$4" -p 4 ;;
    *) set -- INPUT -s "$4" -p "$2" --dport "$3" ;;
  esac
  $tables -w "$verb" "$@" -m comment --comment "$rule" -j ACCEPT
}
missing_iptables() {
  there=$({ iptables -w -S; ! grep -qs : rules || ip6tables -w -S; } | sed -n 's/.*--comment "barque \\([^"]*\\)".*/\\1/p')
  grep -v '^routed ' | grep -vxF "$there"
}
add_iptables() { while read -r rule; do iptables_rule -I $rule || return; done; }
drop_iptables() { while read -r rule; do iptables_rule -D $rule 2>/dev/null || :; done; }
`,
};
