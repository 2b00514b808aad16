import { iptables } from '../iptables/definition.ts';
import type { Firewall } from '../firewall.ts';

/**
 * Ubuntu's firewall. The rules are added with `ufw` itself, so that the host's administrator sees them in `ufw status`.
 * In the script, `ufw_words` converts a rule to ufw's arguments (`words`), and `there` lists the existing rules.
 */
export const ufw: Firewall = {
  id: 'ufw',
  units: ['ufw.service'],
  functions: `${iptables.functions}
# A rule as \`ufw show added\` prints it: ufw $route$words
ufw_words() {
  case $3 in *:*) net=\${3%/128} ;; *) net=\${3%/32} ;; esac
  route='' from="allow from $net"
  case $1,$3 in
    from,* | to,*) route='route ' words="allow $1 $net" ;;
    vrrp,* | ipip,* | icmpv6,*) words="$from proto $1" ;;
    *,0.0.0.0/0) words="allow $2/$1" ;;
    *) words="$from to any port $2 proto $1" ;;
  esac
}
missing_ufw() {
  there=$(ufw show added)
  while read -r rule; do
    ufw_words $rule
    printf '%s\\n' "$there" | grep -q "^ufw $route$words\\( comment .*\\)*\$" || printf '%s\\n' "$rule"
  done | missing_iptables
}
add_ufw() {
  while read -r rule; do
    ufw_words $rule
    # it does not know IPIP and ICMPv6, VRRP only from 0.36.2, and no IPv6 with IPV6=no
    ufw $route$words comment barque || printf '%s\\n' "$rule" | add_iptables || return
  done
}
drop_ufw() {
  while read -r rule; do
    ufw_words $rule
    ufw $route delete $words
    printf '%s\\n' "$rule" | drop_iptables
  done
}
`,
};
