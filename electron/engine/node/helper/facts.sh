# Read-only queries: the facts and the state of a host.

# The time in nanoseconds, or in seconds if date does not support %N.
verb_clock() { date +%s%N; }

# MARK [only:identity] (PROGRAM|/PATH|ADDRESS|account:USER|disk:PATH|dns:PORT)...: prints sections, each after a line `MARK NAME`. The client
# chooses a random marker, so that no file can imitate it.
verb_facts() {
  mark=$1
  shift
  if [ "${1-}" = only:identity ]; then
    identify_host "$@"
    # without iproute2 the addresses are read from these
    command -v ip >/dev/null || kernel_sections route:/proc/net/route fib:/proc/net/fib_trie
    return 0
  fi
  for wanted; do
    case $wanted in
      dns:*) [ -e "$state/cluster" ] || { print_resolver | probe_nameservers "${wanted#*:}" >"$run/nameservers.$$" & } ;;
      *[!0-9.]*) ;;
      *) probe_address "$wanted" & ;;
    esac
  done
  identify_host "$@"
  # a hostname that was set by hand or by DHCP is lost at the next boot
  static_name= current_name=
  { IFS= read -r static_name </etc/hostname; current_name=$(cat /proc/sys/kernel/hostname); } 2>/dev/null
  [ "$static_name" = "$current_name" ] || heading transient-name
  section os-release /etc/os-release
  kernel_sections product-uuid:/sys/class/dmi/id/product_uuid kernel:/proc/sys/kernel/osrelease memory:/proc/meminfo swaps:/proc/swaps \
    mounts:/proc/mounts cgroups:/proc/cgroups cgroup-controllers:/sys/fs/cgroup/cgroup.controllers route:/proc/net/route \
    fib:/proc/net/fib_trie ipv6-addresses:/proc/net/if_inet6 ipv6-routes:/proc/net/ipv6_route tcp:/proc/net/tcp tcp6:/proc/net/tcp6 \
    udp:/proc/net/udp udp6:/proc/net/udp6 selinux:/sys/fs/selinux/enforce inotify-instances:/proc/sys/fs/inotify/max_user_instances \
    inotify-watches:/proc/sys/fs/inotify/max_user_watches file-max:/proc/sys/fs/file-max
  heading ipv6-settings && list_ipv6_settings
  # the file remains after the package is removed
  ! command -v ufw >/dev/null || section ufw /etc/ufw/ufw.conf
  [ -e "$state/cluster" ] || new_host "$@"
  heading switched-off
  for key in ipv4/ip_forward bridge/bridge-nf-call-iptables; do
    value=
    read -r value <"/proc/sys/net/$key"
    [ "$value" = 1 ] || echo "net.${key%/*}.${key#*/}"
  done 2>/dev/null
  heading cpus && { nproc 2>/dev/null || cat /sys/devices/system/cpu/online; }
  heading cpu-flags && grep -m 1 '^flags' /proc/cpuinfo 2>/dev/null
  proxies
  heading space && timeout 5 df -P -k 2>/dev/null
  # with explicit paths: otherwise df omits devices that are mounted twice, and hangs on an unresponsive network share
  timeout 5 df -P -k $(sed -n 's,^/dev/[^ ]* \(/[^ \\]*\) .*,\1,p' /proc/mounts) 2>/dev/null
  # a pattern matches only loaded units, as all enabled ones are; for a name, systemd would search its directories
  services=$(systemctl show -p Id -p UnitFileState -p ActiveState [f]irewalld.service [u]fw.service [n]ftables.service [i]ptables.service \
    [n]etfilter-persistent.service [c]hronyd.service [c]hrony.service systemd-timesyncd.service 2>/dev/null)
  heading firewalls && printf '%s\n' "$services"
  heading time-services && printf '%s\n' "$services"
  heading resolver && print_resolver
  heading kubelet-arguments && { cat /etc/sysconfig/kubelet; echo; cat /etc/default/kubelet; } 2>/dev/null
  heading no-file-types && list_xfs_without_ftype
  heading cni && ls /etc/cni/net.d 2>/dev/null
  heading sysctl-files && ls /etc/sysctl.d 2>/dev/null
  [ ! -f /etc/chrony/chrony.conf ] || grep -qE '^sourcedir.*/etc/chrony/sources\.d' /etc/chrony/chrony.conf || heading chrony-without-sources
  heading no-module
  release=
  for module in overlay br_netfilter nf_conntrack vxlan ipip; do ! is_module_missing "$module" || echo "$module"; done
  heading programs
  for wanted; do
    case $wanted in /* | *:*) ;; *[!0-9.]*) command -v "$wanted" >/dev/null && printf '%s\n' "$wanted" ;; esac
  done
  wait
  heading answered
  for wanted; do
    [ ! -e "$run/answered.$$.$wanted" ] || { rm -f "$run/answered.$$.$wanted" && printf '%s\n' "$wanted"; }
  done
  [ ! -e "$run/nameservers.$$" ] || { section nameservers "$run/nameservers.$$"; rm -f "$run/nameservers.$$"; }
  heading arp && cat /proc/net/arp
  heading neighbours && ip -4 neigh show 2>/dev/null
  return 0
}

# Which machine this is, the cluster that it belongs to, and which of the paths among the arguments exist.
identify_host() {
  section hostname /proc/sys/kernel/hostname
  section machine-id /etc/machine-id
  section ssh-ed25519 /etc/ssh/ssh_host_ed25519_key.pub
  section ssh-ecdsa /etc/ssh/ssh_host_ecdsa_key.pub
  section ssh-rsa /etc/ssh/ssh_host_rsa_key.pub
  section cluster "$state/cluster"
  heading machine && uname -m
  heading cards && list_nics
  heading addresses && ip -o -4 addr show 2>/dev/null
  heading present
  [ ! -d /run/systemd/system ] || echo /run/systemd/system
  [ ! -e /etc/selinux/config ] || echo /etc/selinux/config
  for wanted; do
    case $wanted in
      /*/\*) ! ls -A "${wanted%\*}" 2>/dev/null | grep -qvxF lost+found || printf '%s\n' "$wanted" ;; # any entry of a directory
      /*) [ ! -e "$wanted" ] || printf '%s\n' "$wanted" ;;
    esac
  done
}

heading() { printf '\n%s %s\n' "$mark" "$1"; }

section() { [ ! -r "$2" ] || { heading "$1" && head -c 262144 "$2"; }; } 2>/dev/null

# NAME:PATH...: the same for several files, with two processes for all. Only for the kernel's files, which cannot imitate head's titles.
kernel_sections() {
  titles= files=
  for file; do titles="$titles;s,^==> ${file#*:} <==\$,$mark ${file%%:*}," files="$files ${file#*:}"; done
  echo
  head -c 262144 $files | sed "${titles#;}"
} 2>/dev/null

# Facts that are expensive to collect, and only needed for a host that is not in a cluster yet.
new_host() {
  heading page-size && getconf PAGESIZE
  heading kernel-options && { cat "/boot/config-$(uname -r)" || gzip -dc /proc/config.gz; } |
    grep -E '^CONFIG_(NAMESPACES|(NET|PID|IPC|UTS)_NS|CPUSETS|MEMCG|INET|(EXT4|PROC)_FS|FAIR_GROUP_SCHED|.*_(TARGET_REDIRECT|MATCH_COMMENT))=[ym]'
  heading services && systemctl list-units --type=service --state=active --no-legend --plain --full
  iptables=$(iptables --version)
  heading iptables && printf '%s\n' "$iptables"
  # query the other backend only if it is in use, because a query would load it
  heading other-iptables && case $iptables in
    *nf_tables*) ! grep -q . /proc/net/ip_tables_names || iptables-legacy-save ;;
    *legacy*) [ ! -d /sys/module/nf_tables ] || iptables-nft-save ;;
  esac | grep -cE '^:[A-Z]+ DROP|-j (DROP|REJECT)'
  for wanted; do
    case $wanted in
      account:*) heading "$wanted" && chage -l -- "${wanted#*:}" ;;
      disk:/*) heading synced-writes && synced_writes "${wanted#*:}" ;;
    esac
  done
} 2>/dev/null

# PATH: prints dd's statistics for small synchronous writes like etcd's, on the file system of that future directory. It stops after a
# second, with the status 124; only GNU's dd prints statistics then. The file is unlinked first, so that nothing is left behind.
synced_writes() (
  ancestor=$1
  while [ ! -d "$ancestor/" ]; do ancestor=${ancestor%/*}; done
  file=$(mktemp "$ancestor/.barque.XXXXXX") && exec 5>"$file" && rm -f "$file" &&
    timeout --foreground -s INT 1 dd if=/dev/zero of=/proc/self/fd/5 bs=2300 count=50 oflag=dsync 2>&1
  printf '\nstatus %s\n' $?
)

# Whether the kernel module $1 is neither built in nor installed, or is disabled (`install MODULE /bin/false`). Without /lib/modules this is
# unknown, and the result is false.
is_module_missing() {
  [ ! -d "/sys/module/$1" ] && [ -d "/lib/modules/${release:=$(uname -r)}" ] && command -v modprobe >/dev/null || return
  case $(modprobe -n -v "$1" 2>/dev/null || echo install /false) in
    *install*/false* | *install*/true*) ;;
    *) return 1 ;;
  esac
}

# Lists the devices with an XFS that was created with ftype=0, each only once.
list_xfs_without_ftype() {
  checked_devices=$nl
  while read -r device path type _; do
    case $type$checked_devices in xfs*"$nl$device$nl"*) ;; xfs*)
      checked_devices=$checked_devices$device$nl
      ! xfs_info "$path" | grep -q ftype=0 || printf '%s\n' "$device"
      ;;
    esac
  done </proc/mounts
} 2>/dev/null

# The proxy variables that systemd passes to every unit, and those of a login: inherited by the helper, or set in a shell profile.
proxies() {
  ! manager=$(systemctl show-environment) || { heading systemd-proxies && printf '%s\n' "$manager" | without_credentials; }
  heading login-proxies
  set +f
  { printf '%s' "$login_proxies" && grep -hi _proxy= /etc/environment /etc/profile /etc/profile.d/*.sh /root/.bashrc /root/.profile /root/.bash_profile; } |
    without_credentials
  set -f
} 2>/dev/null

# Prints NAME=HOST:PORT for each line that sets a proxy. The credentials before an @ never leave the host.
without_credentials() {
  while read -r name; do
    value=${name#*=} name=${name%%=*}
    name=${name#export }
    case $name in http_proxy | https_proxy | all_proxy | HTTP_PROXY | HTTPS_PROXY | ALL_PROXY) ;; *) continue ;; esac
    value=${value##*@}
    value=${value%%[ ;]*}
    printf '%s=%s\n' "$name" "${value#*://}"
  done
}

# NAME FLAGS MTU MAC STATE DRIVER of each NIC.
list_nics() {
  set +f
  for nic in /sys/class/net/*; do
    [ -e "$nic/flags" ] || continue
    mac= state= driver=
    read -r flags <"$nic/flags" && read -r mtu <"$nic/mtu" && read -r mac <"$nic/address" && read -r state <"$nic/operstate"
    [ ! -r "$nic/device/uevent" ] || while read -r entry; do
      case $entry in DRIVER=*) driver=${entry#*=} ;; esac
    done <"$nic/device/uevent"
    printf '%s %s %s %s %s %s\n' "${nic##*/}" "$flags" "$mtu" "${mac:--}" "${state:--}" "${driver:--}"
  done 2>/dev/null
  set -f
}

# NAME DISABLE_IPV6 ACCEPT_RA FORWARDING of each NIC but the pods', and of `default`. Nothing if the kernel has no IPv6.
list_ipv6_settings() {
  set +f
  for nic in /proc/sys/net/ipv6/conf/*; do
    case ${nic##*/} in veth* | cali*) continue ;; esac
    # one digit each, so a shell that reads byte by byte gets all of it
    disabled= accepts= forwards=
    read -r disabled <"$nic/disable_ipv6"
    read -r accepts <"$nic/accept_ra"
    read -r forwards <"$nic/forwarding"
    [ -z "$disabled" ] || printf '%s %s %s %s\n' "${nic##*/}" "$disabled" "$accepts" "$forwards"
  done 2>/dev/null
  set -f
}

# The path and the content of the resolv.conf that pods inherit.
print_resolver() {
  for file in /run/systemd/resolve/resolv.conf /etc/resolv.conf; do
    [ -r "$file" ] || continue
    # the file of a stopped systemd-resolved remains until the next boot
    case $file in /run/*) systemctl -q is-active systemd-resolved.service 2>/dev/null || continue ;; esac
    echo "$file" && head -c 65536 "$file" && break
  done
}

# PORT: queries the nameservers of the resolv.conf on stdin, all at once, twice within a second. Prints `ADDRESS silent`, or
# `ADDRESS responds` for an answer or a refusal; nothing if it could not ask. The query is for localhost and not recursive, so a server
# needs no other server to answer it. Only addresses are accepted: bash would look up anything else.
probe_nameservers() {
  for server in $(tr -d '\r' | sed -n 's/^nameserver[[:space:]]\{1,\}\([^[:space:]]*\).*/\1/p' | head -n 8); do
    timeout 2 bash --norc -c '
      byte="(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])"
      [[ $0 =~ ^($byte\.){3}$byte$ || $0 =~ ^[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]*(%[[:alnum:]._-]+)?$ ]] || exit
      exec 3<>"/dev/udp/$0/$1" || exit
      for attempt in 1 2; do
        printf "bq\0\0\0\1\0\0\0\0\0\0\11localhost\0\0\1\0\1" >&3 || exit
        read -r -t 0.5 -n 1 <&3
        [ $? -gt 128 ] || { echo "$0 responds"; exit; }
      done
      echo "$0 silent"' "$server" "$1" &
  done
  wait
} 2>/dev/null

# Triggers an ARP lookup of the address $1: by ping, or if ping is missing, by a datagram to the discard port.
probe_address() {
  if command -v ping; then
    ping -n -c 1 -W 1 "$1" && true >"$run/answered.$$.$1"
  else
    if command -v bash; then bash -c 'true >"/dev/udp/$0/9"' "$1"; else logger -d -n "$1" -P 9 barque; fi
    sleep 1
  fi
} >/dev/null 2>&1

# PATH...: prints + or - for each path. Then, for each existing one, `TYPE-AND-MODE SIZE UID GID CTIME DEVICE.INODE MTIME` and a line with
# the digest, the link's target or -. If that line is ?, the digest follows in sha256sum's output at the end.
verb_paths() {
  for path; do
    shift
    if [ -e "$path" ] || [ -L "$path" ]; then
      echo +
      set -- "$@" "$path"
    else
      echo -
    fi
  done
  [ $# -gt 0 ] || return 0
  found=$(stat -c '%f %s %u %g %Z %d.%i %y' "$@") || return
  IFS=$nl
  for line in $found; do
    path=$1
    shift
    printf '%s\n' "$line"
    case $line in
      8*)
        size=${line#* }
        if [ "${size%% *}" -ge 1048576 ]; then
          digest_of "$path" "${line#* * * * * }" && printf '%s\n' "$digest"
        else
          echo '?'
          set -- "$@" "$path"
        fi
        ;;
      a*) readlink "$path" ;;
      *) echo - ;;
    esac || return
  done
  [ $# -eq 0 ] || sha256sum "$@"
}

# Sets $digest for the large file $1 whose `DEVICE.INODE MTIME` is $2. Digests of unchanged files are cached. A reboot clears the cache,
# because a power cut may truncate a file without changing these attributes.
digest_of() {
  cache_file=$run/digests/${2%% *}
  if [ -f "$cache_file" ] && IFS= read -r digest <"$cache_file" && [ "${digest#* }" = "$2" ]; then
    digest=${digest%% *}
  else
    digest=$(sha256_stdin <"$1") && digest=${digest%% *} && mkdir -p "$run/digests" && printf '%s %s\n' "$digest" "$2" >"$cache_file"
  fi
}

# PATH MAX [FROM]: prints at most MAX bytes of a file, starting at the offset FROM. Status 4: the file does not exist.
verb_read() {
  [ -e "$1" ] || return 4
  if [ $# -eq 2 ]; then head -c "$2" "$1"; else dd if="$1" bs=65536 iflag=skip_bytes,count_bytes skip="$3" count="$2" status=none; fi
}

# KEY/AS/PATH...: prints =VALUE for each sysctl, or - if it does not exist.
verb_sysctls() {
  for key; do
    # not `read`, which reads byte by byte in some shells: the kernel returns a sysctl only in a single read
    if value=$(cat "/proc/sys/$key" 2>/dev/null); then printf '=%s\n' "$value"; else echo -; fi
  done
}

# MODULE...: prints loaded, built-in or missing for each. Names must have underscores, as in the kernel.
verb_modules() {
  built_in=
  for module; do
    if [ -d "/sys/module/$module" ]; then
      echo loaded
      continue
    fi
    [ -n "$built_in" ] || built_in=$(cat "/lib/modules/$(uname -r)/modules.builtin" /proc/filesystems 2>/dev/null)
    # without modules.builtin, /proc still shows a file system or br_netfilter's sysctls
    case $module:$built_in$nl in
      *"/$module.ko"* | *"	$module$nl"*) echo built-in ;;
      br_netfilter:*) if [ -d /proc/sys/net/bridge ]; then echo built-in; else echo missing; fi ;;
      *) echo missing ;;
    esac
  done
}

# UNIT...: prints for each unit the stamp of its last start by Barque or -, and then systemd's properties.
verb_units() {
  for unit; do
    stamp=
    { read -r stamp <"$run/stamps/$unit"; } 2>/dev/null
    printf '%s\n' "${stamp:--}"
  done
  TZ=UTC systemctl show -p Id -p LoadState -p ActiveState -p SubState -p UnitFileState -p ActiveEnterTimestamp -p ExecMainStartTimestamp -p Job -- "$@"
}

# SECONDS ARGV...: runs a short command, which is read-only unless it applies a resource.
verb_run() {
  # prints kubectl's own error without the 0.1 s to start it; this happens on every node that has not joined yet
  if [ "${2##*/} ${3-}" = 'kubectl --kubeconfig' ] && [ -x "$2" ] && [ ! -e "${4-}" ]; then
    echo "error: stat $4: no such file or directory" >&2
    return 1
  fi
  timeout -k 5 "$@"
}
