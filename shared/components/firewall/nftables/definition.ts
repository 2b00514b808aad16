import type { Firewall } from '../firewall.ts';

/**
 * Opens the cluster's ports in the tables that nftables.service loads. A packet that one table accepts can still be dropped by
 * the next, so the rules are inserted at the top of every filter chain on its path. The tables of Kubernetes are skipped, and so
 * are those of iptables, which cannot read a table with rules that it did not create.
 *
 * In the script, `nft_chains` lists the filter chains, `nft_there` Barque's existing rules, and `nft_lacking` the missing ones.
 * `at` is the hook that a rule belongs to, and `other` the family of tables that it does not.
 */
export const nftables: Firewall = {
  id: 'nftables',
  units: ['nftables.service'],
  functions: `# The chains that judge packets, a line each: input inet filter NAME
nft_chains() {
  nft list chains | while read -r word one two rest; do
    case $word,$one,$two in
      table,ip*,kube-proxy | table,ip*,flannel* | table,ip*,calico*) table= ;;
      table,ip,* | table,ip6,* | table,inet,*) table="$one $two" ;;
      table,*) table= ;;
      chain,INPUT,* | chain,FORWARD,*) case $table in ip*) chain= ;; *) chain=$one ;; esac ;;
      chain,*) chain=$one ;;
      type,filter,hook) [ -z "$table" ] || [ -z "$chain" ] || printf '%s\\n' "\${rest%% *} $table $chain" ;;
    esac
  done
}
# Barque's rules in them, a line each: inet filter NAME RULE HANDLE
nft_there() {
  nft_chains | while read -r hook chain; do
    nft -a list chain $chain | sed -n "s|.* comment \\"barque \\(.*\\)\\" # handle |$chain \\1 |p"
  done
}
# The rules that it reads and that a chain lacks, a line each: inet filter NAME RULE
nft_lacking() {
  chains=$(nft_chains)
  there=$(nft_there | sed 's/ [0-9]*$//')
  while read -r rule; do
    case $rule in routed*) continue ;; from* | to*) at=forward ;; *) at=input ;; esac
    case $rule in *:*) other=ip ;; *) other=ip6 ;; esac
    while read -r hook chain; do [ "$hook" != "$at" ] || [ "\${chain%% *}" = "$other" ] || printf '%s\\n' "$chain $rule"; done <<X
$chains
X
  done | grep -vxF "$there"
}
missing_nftables() { nft_lacking | cut -d ' ' -f 4-; }
add_nftables() {
  nft_lacking | while read -r family table chain protocol port net; do
    case $net in *:*) ip=ip6 ;; *) ip=ip ;; esac
    case $protocol,$port in
      icmpv6,*solicitation) match='icmpv6 type nd-neighbor-solicit' ;;
      icmpv6,*advertisement) match='icmpv6 type nd-neighbor-advert' ;;
      icmpv6,*) match="icmpv6 type $port" ;;
      from,*) match="$ip saddr $net" ;;
      to,*) match="$ip daddr $net" ;;
      vrrp,*) match="ip saddr $net ip protocol 112" ;;
      ipip,*) match="ip saddr $net ip protocol 4" ;;
      *) match="$ip saddr $net $protocol dport $port" ;;
    esac
    printf '%s\\n' "insert rule $family $table $chain $match accept comment \\"barque $protocol $port $net\\""
  done | nft -f -
}
drop_nftables() {
  rules=$(cat)
  nft_there | while read -r family table chain protocol port net handle; do
    ! printf '%s\\n' "$rules" | grep -qxF "$protocol $port $net" || printf '%s\\n' "delete rule $family $table $chain handle $handle"
  done | nft -f -
}
`,
};
