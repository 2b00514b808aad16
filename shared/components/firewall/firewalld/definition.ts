import type { Firewall } from '../firewall.ts';

/**
 * The firewall of Red Hat and openEuler. Each rule is added to both the runtime and the permanent configuration: a reload would
 * drop connections, including VRRP. For that reason Barque creates no zones, which need a reload. Source rules go into every
 * active zone, since any of them may handle traffic from a node. The pod subnet becomes a source of the zone `trusted`, the only
 * one that allows forwarded packets. From 1.0 on that does not cover routed traffic from another host to a pod; for that, the
 * pods' NIC joins the zone of the host's NIC, unless it is in a zone already.
 *
 * In the script, `places` lists the configurations to change (`now` is the runtime one), and `kept` is the flag that selects the
 * current one. `used` has the active zones, `has` a zone's items, and `own` the zone of the host's NIC.
 * A zone ends at the next line that is not indented: after 2.5.0, `--list-all-zones` prints no empty line between zones.
 */
export const firewalld: Firewall = {
  id: 'firewalld',
  units: ['firewalld.service'],
  functions: `# The items of the zones that it reads, a line each, as options name them: |interface=eth0|
firewalld_items() {
  while read -r key value; do
    case $key in
      interfaces: | sources:) printf '%s\\n' "$value" | tr -s ' ' '\\n' | sed "s/.*/|\${key%s:}=&|/" ;;
      rule) printf '%s\\n' "|rich-rule=rule $value|" ;;
    esac
  done
}
# missing|add|remove, for the rules that it reads
firewalld_rules() {
  verb=$1
  rules=$(cat)
  command -v firewall-cmd >/dev/null || return 0
  if firewall-cmd --state >/dev/null 2>&1; then
    tool=firewall-cmd places='now --permanent'
  else
    # switched off since: what it keeps would be in force again with its next start
    tool=firewall-offline-cmd places=now
  fi
  default=$($tool --get-default-zone) own=
  used="trusted $default"
  for kept in $places; do
    [ "$kept" != now ] || kept=
    if ! zones=$($tool $kept --list-all-zones); then
      # without an answer no rule counts as present
      [ "$verb" != missing ] || printf '%s\\n' "$rules"
      return 1
    fi
    used="$used $(printf '%s\\n' "$zones" | sed -n 's/ (.*active).*//p' | tr '\\n' ' ')"
    for zone in $(printf '%s\\n' "$zones" | sed -n 's/^\\([^[:space:]]\\{1,\\}\\).*/\\1/p'); do
      has=$(printf '%s\\n' "$zones" | sed -n -e '/^[^[:space:]]/{s/ .*//;h;}' -e G -e "s|\\\\n$zone\\$||p" | firewalld_items)
      set --
      while read -r protocol port net; do
        [ -n "$net" ] || continue
        case $net in *:*) family=ipv6 ;; *) family=ipv4 ;; esac
        rule="rule family=\\"$family\\" source address=\\"$net\\""
        case $zone,$protocol in
          trusted,from) option=source= rule=$net ;;
          trusted,* | *,from | *,to) continue ;;
          *,routed)
            option=interface= rule=$net
            if [ "$verb" != remove ]; then
              ! printf '%s\\n' "$zones" | grep '^ *interfaces:' | firewalld_items | grep -qxF "|interface=$net|" || continue
              # each call takes a second, so once for all zones
              [ -n "$own" ] || own=$($tool --get-zone-of-interface="$port" 2>/dev/null) || own=$default
              [ "$zone" = "$own" ] || continue
            fi
            ;;
          *,vrrp) option=rich-rule= rule="$rule protocol value=\\"vrrp\\" accept" ;;
          *,icmpv6) option=rich-rule= rule="rule family=\\"ipv6\\" icmp-type name=\\"$port\\" accept" ;;
          *,ipip) option=rich-rule= rule="$rule protocol value=\\"4\\" accept" ;;
          *) option=rich-rule= rule="$rule port port=\\"$port\\" protocol=\\"$protocol\\" accept" ;;
        esac
        case $verb,$has in
          remove,*"|$option$rule|"*) ;;
          remove,* | *,*"|$option$rule|"*) continue ;;
          *) case " $used " in *" $zone "*) ;; *) continue ;; esac ;;
        esac
        case $verb,$option in
          missing,*) printf '%s\\n' "$protocol $port $net" ;;
          # a call takes options of one kind only
          *,interface=) $tool $kept --zone="$zone" "--$verb-$option$rule" >/dev/null || return ;;
          *) set -- "$@" "--$verb-$option$rule" ;;
        esac
      done <<X
$rules
X
      [ $# = 0 ] || $tool $kept --zone="$zone" "$@" >/dev/null || return
    done
  done
}
missing_firewalld() { firewalld_rules missing; }
add_firewalld() { firewalld_rules add; }
drop_firewalld() { firewalld_rules remove; }
`,
};
