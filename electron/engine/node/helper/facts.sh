# What a host is.

# The clock in nanoseconds, or in seconds where date knows no %N.
verb_clock() { date +%s%N; }

# MARK (PROGRAM|/PATH|ADDRESS|account:USER|disk:PATH)...: sections, each after a line `MARK NAME`. The mark is the client's and random: no file can imitate it.
verb_facts() {
  mark=$1
  shift
  for wanted; do
    case $wanted in *[!0-9.]*) ;; *) call "$wanted" & ;; esac
  done
  section hostname /proc/sys/kernel/hostname
  # one that was set by hand, or by DHCP, ends with the next boot
  [ "$(head -n 1 /etc/hostname 2>/dev/null)" = "$(cat /proc/sys/kernel/hostname)" ] || heading transient-name
  section machine-id /etc/machine-id
  section product-uuid /sys/class/dmi/id/product_uuid
  section os-release /etc/os-release
  section kernel /proc/sys/kernel/osrelease
  section memory /proc/meminfo
  section swaps /proc/swaps
  section mounts /proc/mounts
  section cgroups /proc/cgroups
  section cgroup-controllers /sys/fs/cgroup/cgroup.controllers
  section route /proc/net/route
  section fib /proc/net/fib_trie
  section tcp /proc/net/tcp
  section tcp6 /proc/net/tcp6
  section udp /proc/net/udp
  section udp6 /proc/net/udp6
  section selinux /sys/fs/selinux/enforce
  # a package that was removed leaves it
  ! command -v ufw >/dev/null || section ufw /etc/ufw/ufw.conf
  section ssh-ed25519 /etc/ssh/ssh_host_ed25519_key.pub
  section ssh-ecdsa /etc/ssh/ssh_host_ecdsa_key.pub
  section ssh-rsa /etc/ssh/ssh_host_rsa_key.pub
  section inotify-instances /proc/sys/fs/inotify/max_user_instances
  section inotify-watches /proc/sys/fs/inotify/max_user_watches
  section file-max /proc/sys/fs/file-max
  section cluster "$state/cluster"
  [ -e "$state/cluster" ] || new_host "$@"
  heading switched-off
  for key in ipv4/ip_forward bridge/bridge-nf-call-iptables; do
    value=
    read -r value <"/proc/sys/net/$key"
    [ "$value" = 1 ] || echo "net.${key%/*}.${key#*/}"
  done 2>/dev/null
  heading machine && uname -m
  heading cpus && { nproc 2>/dev/null || cat /sys/devices/system/cpu/online; }
  heading cpu-flags && grep -m 1 '^flags' /proc/cpuinfo 2>/dev/null
  proxies
  heading space && timeout 5 df -P -k 2>/dev/null
  # by their names: without them df leaves out what is mounted twice, and says nothing while a share of another machine does not answer
  timeout 5 df -P -k $(sed -n 's,^/dev/[^ ]* \(/[^ \\]*\) .*,\1,p' /proc/mounts) 2>/dev/null
  heading cards && cards
  heading addresses && ip -o -4 addr show 2>/dev/null
  heading firewalls && systemctl show -p Id -p ActiveState firewalld.service ufw.service nftables.service iptables.service netfilter-persistent.service 2>/dev/null
  heading resolver
  for file in /run/systemd/resolve/resolv.conf /etc/resolv.conf; do
    # a service that was stopped leaves its file until the next boot
    case $file in /run/*) systemctl -q is-active systemd-resolved.service 2>/dev/null || continue ;; esac
    [ ! -r "$file" ] || { echo "$file" && head -c 65536 "$file" && break; }
  done
  heading kubelet-arguments && cat /etc/sysconfig/kubelet /etc/default/kubelet 2>/dev/null
  heading no-file-types && no_file_types
  heading cni && ls /etc/cni/net.d 2>/dev/null
  heading sysctl-files && ls /etc/sysctl.d 2>/dev/null
  [ ! -f /etc/chrony/chrony.conf ] || grep -qE '^sourcedir.*/etc/chrony/sources\.d' /etc/chrony/chrony.conf || heading chrony-without-sources
  heading no-module
  for module in overlay br_netfilter nf_conntrack vxlan ipip; do ! lacks "$module" || echo "$module"; done
  heading programs
  for wanted; do
    case $wanted in /* | *:*) ;; *[!0-9.]*) command -v "$wanted" >/dev/null && printf '%s\n' "$wanted" ;; esac
  done
  heading present
  [ ! -d /run/systemd/system ] || echo /run/systemd/system
  [ ! -e /etc/selinux/config ] || echo /etc/selinux/config
  for wanted; do
    case $wanted in
      /*/\*) ! ls -A "${wanted%\*}" 2>/dev/null | grep -qvxF lost+found || printf '%s\n' "$wanted" ;; # any entry of a directory
      /*) [ ! -e "$wanted" ] || printf '%s\n' "$wanted" ;;
    esac
  done
  wait
  heading answered
  for wanted; do
    [ ! -e "$run/answered.$$.$wanted" ] || { rm -f "$run/answered.$$.$wanted" && printf '%s\n' "$wanted"; }
  done
  heading arp && cat /proc/net/arp
  heading neighbours && ip -4 neigh show 2>/dev/null
  return 0
}

heading() { printf '\n%s %s\n' "$mark" "$1"; }

section() { [ ! -r "$2" ] || { heading "$1" && head -c 262144 "$2"; }; } 2>/dev/null

# What is asked only of a host that belongs to no cluster yet, because it takes processes or time.
new_host() {
  heading page-size && getconf PAGESIZE
  heading kernel-options && { cat "/boot/config-$(uname -r)" || gzip -dc /proc/config.gz; } |
    grep -E '^CONFIG_(NAMESPACES|(NET|PID|IPC|UTS)_NS|CPUSETS|MEMCG|INET|(EXT4|PROC)_FS|FAIR_GROUP_SCHED|.*_(TARGET_REDIRECT|MATCH_COMMENT))=[ym]'
  heading services && systemctl list-units --type=service --state=active --no-legend --plain --full
  iptables=$(iptables --version)
  heading iptables && printf '%s\n' "$iptables"
  # the other back end only where it is in use: asking would load it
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

# PATH: what dd says of small writes that each wait for the disk, as etcd's do, where that directory will be. It stops after a second.
# The file loses its name first, so that nothing stays.
synced_writes() (
  above=$1
  while [ ! -d "$above/" ]; do above=${above%/*}; done
  file=$(mktemp "$above/.barque.XXXXXX") && exec 5>"$file" && rm -f "$file" &&
    timeout --foreground -s INT 1 dd if=/dev/zero of=/proc/self/fd/5 bs=2300 count=50 oflag=dsync 2>&1
)

# Whether this kernel has the module $1 neither built in nor in a file, or somebody has forbidden to load it (`install MODULE /bin/false`).
# Where there are no files at all, nobody can tell.
lacks() {
  [ ! -d "/sys/module/$1" ] && [ -d "/lib/modules/$(uname -r)" ] && command -v modprobe >/dev/null || return
  case $(modprobe -n -v "$1" 2>/dev/null || echo install /false) in
    *install*/false* | *install*/true*) ;;
    *) return 1 ;;
  esac
}

# The devices with an XFS that was made with ftype=0, each once however often it is mounted.
no_file_types() {
  asked=$nl
  while read -r device path type _; do
    case $type$asked in xfs*"$nl$device$nl"*) ;; xfs*)
      asked=$asked$device$nl
      ! xfs_info "$path" | grep -q ftype=0 || printf '%s\n' "$device"
      ;;
    esac
  done </proc/mounts
} 2>/dev/null

# The proxy variables that systemd gives to every unit, and those of a login: what the helper inherited, and what a shell's profile sets.
proxies() {
  ! manager=$(systemctl show-environment) || { heading systemd-proxies && printf '%s\n' "$manager" | without_credentials; }
  heading login-proxies
  set +f
  { printf '%s' "$login_proxies" && grep -hi _proxy= /etc/environment /etc/profile /etc/profile.d/*.sh /root/.bashrc /root/.profile /root/.bash_profile; } |
    without_credentials
  set -f
} 2>/dev/null

# Prints NAME=HOST:PORT for each line that sets a proxy. What comes before an @ is a user and a password, and does not leave the host.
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

# NAME FLAGS MTU MAC STATE DRIVER of each network card.
cards() {
  set +f
  for card in /sys/class/net/*; do
    [ -e "$card/flags" ] || continue
    mac= state= driver=
    read -r flags <"$card/flags" && read -r mtu <"$card/mtu" && read -r mac <"$card/address" && read -r state <"$card/operstate"
    [ ! -r "$card/device/uevent" ] || while read -r entry; do
      case $entry in DRIVER=*) driver=${entry#*=} ;; esac
    done <"$card/device/uevent"
    printf '%s %s %s %s %s %s\n' "${card##*/}" "$flags" "$mtu" "${mac:--}" "${state:--}" "${driver:--}"
  done 2>/dev/null
  set -f
}

# Makes the network look for who has the address $1: by ping, or without one by a datagram to the discard port.
call() {
  if command -v ping; then
    ping -c 1 -W 1 "$1" && true >"$run/answered.$$.$1"
  else
    if command -v bash; then bash -c 'true >"/dev/udp/$0/9"' "$1"; else logger -d -n "$1" -P 9 barque; fi
    sleep 1
  fi
} >/dev/null 2>&1

# PATH...: a line + or - each; for those that exist `TYPE-AND-MODE SIZE UID GID CTIME DEVICE.INODE MTIME` and a line with the digest,
# the link's target or -; where that is ?, the digest comes in sha256sum's lines at the end.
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

# Sets $digest to that of the large file $1 whose `DEVICE.INODE MTIME` is $2: a file that is still the same is not read again. What
# is known goes with a reboot: after a power cut a file may be shorter than what was written, and look the same.
digest_of() {
  known=$run/digests/${2%% *}
  if [ -f "$known" ] && IFS= read -r digest <"$known" && [ "${digest#* }" = "$2" ]; then
    digest=${digest%% *}
  else
    digest=$(sum <"$1") && digest=${digest%% *} && mkdir -p "$run/digests" && printf '%s %s\n' "$digest" "$2" >"$known"
  fi
}

# PATH MAX [FROM]: MAX bytes of a file at most, from its beginning or from the byte FROM on. Status 4: there is none.
verb_read() {
  [ -e "$1" ] || return 4
  if [ $# -eq 2 ]; then head -c "$2" "$1"; else dd if="$1" bs=65536 iflag=skip_bytes,count_bytes skip="$3" count="$2" status=none; fi
}

# KEY/AS/PATH...: a line =VALUE or - each.
verb_sysctls() {
  for key; do
    # not by read, which some shells do byte by byte: the kernel gives a setting in one piece or not at all
    if value=$(cat "/proc/sys/$key" 2>/dev/null); then printf '=%s\n' "$value"; else echo -; fi
  done
}

# MODULE...: a line loaded, built-in or missing each; underscores, as the kernel has them.
verb_modules() {
  built_in=
  for module; do
    if [ -d "/sys/module/$module" ]; then
      echo loaded
      continue
    fi
    [ -n "$built_in" ] || built_in=$(cat "/lib/modules/$(uname -r)/modules.builtin" /proc/filesystems 2>/dev/null)
    # a kernel without modules.builtin still shows a file system, or the settings of br_netfilter
    case $module:$built_in$nl in
      *"/$module.ko"* | *"	$module$nl"*) echo built-in ;;
      br_netfilter:*) if [ -d /proc/sys/net/bridge ]; then echo built-in; else echo missing; fi ;;
      *) echo missing ;;
    esac
  done
}

# UNIT...: a line with the stamp of its last start by Barque or - each, then systemd's properties.
verb_units() {
  for unit; do
    stamp=
    { read -r stamp <"$run/stamps/$unit"; } 2>/dev/null
    printf '%s\n' "${stamp:--}"
  done
  TZ=UTC systemctl show -p Id -p LoadState -p ActiveState -p SubState -p UnitFileState -p ActiveEnterTimestamp -p ExecMainStartTimestamp -p Job -- "$@"
}

# SECONDS ARGV...: a short command; unless a resource is applied by it, a read-only one. Most are written in Go, and kubectl spends a fifth of
# its short life collecting garbage unless its heap may grow (https://go.dev/doc/gc-guide#GOGC).
verb_run() {
  # what kubectl would say after a tenth of a second; it is asked so on every node that has not joined yet
  if [ "${2##*/} ${3-}" = 'kubectl --kubeconfig' ] && [ -x "$2" ] && [ ! -e "${4-}" ]; then
    echo "error: stat $4: no such file or directory" >&2
    return 1
  fi
  GOGC=400 timeout -k 5 "$@"
}
