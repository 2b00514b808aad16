# Cleanup: removes a cluster from a host and restores the host's original state.
#
#   left WHAT ARGUMENT...    prints one line for each leftover; nothing if all are gone
#   clear WHAT ARGUMENT...   removes the leftovers
#
# WHAT selects the functions below: pods, mounts, tree, cards (NICs), routes, rules, ipsets, tables, firewall, files, settings (sysctls), swap, lines.
# Customer data may be mounted below a directory that is removed, and a local volume is on the same file system. So a path is never
# removed if anything is mounted on or below it.

verb_left() {
  what=$1
  shift
  "left_$what" "$@"
}

verb_clear() {
  what=$1
  shift
  "clear_$what" "$@"
}

# DIRECTORY...: records each existing directory and its entries, as directories of the same path below before/found. Its owner and mode are
# saved in before/modes, because Barque, etcd and the kubelet make their directories private, which locks out earlier users.
verb_inventory() {
  inventory_list=$state/before/inventoried inventory_dir=$state/before/found
  (umask 022 && mkdir -p "$state") && mkdir -p "$state/before" && true >>"$inventory_list" || return
  for directory; do
    ! grep -qxF "$directory" "$inventory_list" || continue
    if [ -d "$directory" ]; then
      mkdir -p "$inventory_dir$directory" && (cd "$directory" && find . -mindepth 1 -maxdepth 1 -print0) | (cd "$inventory_dir$directory" && xargs -0 -r mkdir -p) || return
      stat -L -c '%u:%g %a %n' "$directory" >>"$state/before/modes" || return
    fi
    printf '%s\n' "$directory" >>"$inventory_list" || return
  done
}

# SOCKET: lists containerd's running containers. Each has a directory beside the socket.
left_pods() {
  tasks=${1%/*}/io.containerd.runtime.v2.task/k8s.io
  [ ! -d "$tasks" ] || ls "$tasks"
}

# Unmounts the pods' network namespaces first, so that each disappears with its last process, and its interfaces too. Then sends SIGTERM to
# every container, so that Keepalived releases the VIP and a database closes its files. Containers that still run after 20 s are killed.
clear_pods() {
  # containers outlive containerd, and only containerd can stop them
  [ -z "$(left_pods "$1")" ] || systemctl start barque-containerd.service 2>/dev/null
  tasks=${1%/*}/io.containerd.runtime.v2.task/k8s.io
  find "$tasks" -mindepth 2 -maxdepth 2 -name config.json -exec cat {} + 2>/dev/null | grep -oE '"/[^"]*/netns/cni-[^"/]*"' | tr -d '"' | sort -u |
    while IFS= read -r netns; do umount "$netns" && rm -f "$netns"; done
  ctr="ctr -a $1 -n k8s.io"
  left_pods "$1" | xargs -r -n 1 -P 8 $ctr tasks kill --signal TERM >/dev/null 2>&1
  tries=20
  while [ $tries -gt 0 ] && $ctr tasks ls 2>/dev/null | grep -q RUNNING; do
    sleep 1
    tries=$((tries - 1))
  done
  kill_output=$(
    for task in $(left_pods "$1"); do
      $ctr tasks kill --all --signal KILL "$task"
      $ctr tasks delete --force "$task"
    done 2>&1
  )
  # kills any process that remains in the pods' cgroup
  systemctl stop kubepods.slice 2>/dev/null
  [ -z "$(left_pods "$1")" ] || { printf '%s\n' "$kill_output" >&2 && return 1; }
}

# Sets $token to a path from /proc/self/mounts, which escapes a space as \040.
decode_mount_point() {
  case $1 in
    *\\*) decode "$(printf '%s' "$1" | sed 's/\\/\\0/g')" ;;
    *) token=$1 ;;
  esac
}

# DIRECTORY: lists the mount points below it, the latest first, escaped as in /proc/self/mounts.
left_mounts() {
  base_dir=$(cd -P "$1" 2>/dev/null && pwd -P) || return 0
  mount_points=
  while read -r _ escaped_path _; do
    decode_mount_point "$escaped_path"
    case $token in "$base_dir"/?*) mount_points=$escaped_path$nl$mount_points ;; esac
  done </proc/self/mounts
  printf %s "$mount_points"
}

# Falls back to a lazy unmount if the mount's server is unresponsive.
clear_mounts() {
  for escaped_path in $(left_mounts "$1"); do
    decode_mount_point "$escaped_path"
    timeout -k 5 10 umount "$token" 2>/dev/null || umount -f -l "$token" || return
  done
}

# PATH PATTERN...: a file, or a directory with its content. With patterns, only the matching entries, and the directory once it is empty. A
# directory that is a symlink or a mount point predates Barque, so it is only emptied. Entries recorded by verb_inventory are preserved.
left_tree() { walk_tree print_path "$@"; }
clear_tree() { walk_tree remove_path "$@"; }
print_path() { printf '%s\n' "$1"; }
remove_path() { rm -rf "$1"; }

# print_path|remove_path PATH PATTERN...
walk_tree() {
  action=$1 path=$2
  shift 2
  inventory_dir=$state/before/found$path
  if [ ! -d "$path" ]; then
    if [ $# = 0 ] && [ ! -d "$inventory_dir" ] && { [ -e "$path" ] || [ -L "$path" ]; }; then $action "$path"; fi
    return
  fi
  real=$(cd -P "$path" && pwd -P) || return
  case $#$real in
    0/?*/?* | [1-9]*) ;;
    *) echo "refusing to remove the top-level directory $real" >&2 && return 1 ;;
  esac
  mounted=$nl
  while read -r _ escaped_path _; do
    decode_mount_point "$escaped_path"
    mounted=$mounted$token$nl
  done </proc/self/mounts
  walk_entries "$real" "$inventory_dir" "$@" || return
  if [ -L "$path" ] || [ -d "$inventory_dir" ] || [ -n "$(ls -A "$real")" ]; then return 0; fi
  case $mounted in *"$nl$real$nl"*) ;; *) $action "$real" ;; esac
}

# DIRECTORY INVENTORY PATTERN...: applies $action to its entries, except those with a mount on or below them.
walk_entries() (
  directory=$1 inventory_dir=$2
  shift 2
  set +f
  for entry in "$directory"/* "$directory"/.[!.]* "$directory"/..?*; do
    if [ ! -e "$entry" ] && [ ! -L "$entry" ] || ! matches_any "${entry##*/}" "$@" || [ -d "$inventory_dir/${entry##*/}" ]; then continue; fi
    case $mounted in
      *"$nl$entry$nl"*) ;;
      *"$nl$entry/"*) walk_entries "$entry" "$inventory_dir/${entry##*/}" ;;
      *) $action "$entry" ;;
    esac || exit
  done
)

# NAME PATTERN...: whether the name matches a pattern; true without patterns.
matches_any() {
  name=$1
  shift
  [ $# -gt 0 ] || return 0
  for pattern; do
    case $name in $pattern) return 0 ;; esac
  done
  return 1
}

# NAME...: network interfaces that the CNI or kube-proxy created.
left_cards() { for name; do [ ! -e "/sys/class/net/$name" ] || printf '%s\n' "$name"; done; }
# The veth of a pod stays in its bridge until the kernel has freed the pod's network namespace, which it does in the background.
clear_cards() {
  for name in $(left_cards "$@"); do
    for port in $(ls "/sys/class/net/$name/brif" 2>/dev/null | grep -E '^veth[0-9a-f]{8}$'); do ip link delete "$port" 2>/dev/null; done
    ip link delete "$name" || return
  done
}

# SUBNET: routes to other nodes' pods.
left_routes() { ip_route show "$1"; }
clear_routes() { ip_route flush "$1"; }
ip_route() { case $2 in *:*) ip -6 route "$1" root "$2" ;; *) ip -4 route "$1" root "$2" ;; esac; }

# PREFIX|PREFIX... SOCKET: iptables chains with these prefixes, and rules that jump to them or have such a comment. Other rules are not
# touched.
left_rules() { with_program iptables-save "$2" list_chains "$1"; }
clear_rules() { with_program iptables-save "$2" delete_chains "$1"; }
list_chains() {
  for save in $(list_iptables_save); do
    $chroot_prefix $save | sed -nE "s/^:(($1)[^ ]*) .*/\1/p"
  done
}

# Declaring a chain flushes it (iptables-restore(8)). A referenced chain cannot be deleted, so all are flushed first and then deleted.
delete_chains() {
  failed=0
  for save in $(list_iptables_save); do
    restore="$chroot_prefix ${save%save}restore --noflush"
    rules=$($chroot_prefix $save) &&
      printf '%s\n' "$rules" | sed -nE -e '/^(\*|COMMIT)/p' -e "/^:($1)/p" -e "/^-A ($1)/d" -e "s/^-A (.* (-[jg] |--comment \"?)($1))/-D \1/p" | $restore &&
      printf '%s\n' "$rules" | sed -nE -e '/^(\*|COMMIT)/p' -e "s/^:(($1)[^ ]*) .*/-X \1/p" | $restore || failed=1
  done
  return $failed
}

# Lists this host's iptables-save binaries. The legacy backend is included only if it is in use, because querying it would load it.
list_iptables_save() {
  [ -z "$chroot_prefix" ] || { echo iptables-nft-save ip6tables-nft-save && return; }
  for version in ip ip6; do
    if command -v ${version}tables-nft-save; then
      ! grep -qs . "/proc/net/${version}_tables_names" || command -v ${version}tables-legacy-save
    else
      command -v ${version}tables-save
    fi
  done
}

# PATTERN SOCKET: IP sets. The kernel frees deleted rules in the background, and until then their sets are in use.
left_ipsets() { with_program ipset "$2" list_ipsets "$1"; }
clear_ipsets() { with_program ipset "$2" destroy_ipsets "$1"; }
list_ipsets() { $chroot_prefix ipset list -n 2>/dev/null | grep -E "$1" || :; }
destroy_ipsets() {
  for _ in 1 2 3 4 5; do
    list_ipsets "$1" | sed 's/^/destroy /' | $chroot_prefix ipset restore && return
    sleep 1
  done
  return 1
}

# PATTERN SOCKET: tables of nftables, as FAMILY NAME.
left_tables() { with_program nft "$2" list_tables "$1"; }
clear_tables() { with_program nft "$2" delete_tables "$1"; }
list_tables() { $chroot_prefix nft list tables 2>/dev/null | sed 's/^table //' | grep -E "$1" || :; }
delete_tables() { list_tables "$1" | while read -r table; do $chroot_prefix nft delete table $table || exit; done; }

# PROGRAM SOCKET FUNCTION ARGUMENT: since 1.33 Kubernetes needs no iptables on the host. If the program is missing, the function runs the one
# in kube-proxy's image, with $chroot_prefix.
with_program() {
  chroot_prefix=
  if command -v "$1" >/dev/null || [ ! -S "$2" ] || ! image=$(ctr -a "$2" -n k8s.io images ls -q 2>/dev/null | grep -m 1 /kube-proxy:); then
    "$3" "$4"
    return
  fi
  # an interrupted call may have left the image mounted
  mount_proxy_image "$2" 2>/dev/null || { unmount_proxy_image "$2" 2>/dev/null; mount_proxy_image "$2"; } ||
    { echo "$1 is not installed, and $image cannot be mounted in its place: install $1 on this host" >&2 && return 1; }
  chroot_prefix="chroot $run/kube-proxy"
  "$3" "$4"
  failed=$?
  unmount_proxy_image "$2" && return $failed
}

mount_proxy_image() { mkdir -p "$run/kube-proxy" && ctr -a "$1" -n k8s.io images mount "$image" "$run/kube-proxy" >/dev/null; }
# containerd refuses another mount at this path until it has collected the garbage of the mount's lease. `images unmount --rm` does not wait
# for that.
unmount_proxy_image() {
  ctr -a "$1" -n k8s.io images unmount "$run/kube-proxy" >/dev/null && ctr -a "$1" -n k8s.io leases delete --sync "$run/kube-proxy" >/dev/null &&
    rmdir "$run/kube-proxy"
}

# SCRIPT: the rules that Barque added to the host's firewalls. The script that added them also removes them.
left_firewall() { [ ! -d "$state/firewall" ] || find "$state/firewall" -type f -exec cat {} +; }
# Rules that are still recorded afterwards belong to a firewall that no longer runs.
clear_firewall() { true >"${1%/*}/rules" && /bin/sh "$1" && rm -rf "$state/firewall"; }

# Files, links and directories that Barque created, changed or removed outside of its own directories. Those that somebody else has changed
# since are excluded.
left_files() {
  list_backups | while IFS= read -r backup; do printf '%s\n' "${backup#"$state"/before/????}"; done
  [ ! -f "$state/before/made" ] || sort -r "$state/before/made" | while IFS= read -r created; do
    [ ! -d "$created" ] || [ -n "$(ls -A "$created")" ] || printf '%s\n' "$created"
  done
  changed_modes | cut -d ' ' -f 3-
}

# The lines of before/modes whose owner or mode has changed.
changed_modes() {
  [ ! -f "$state/before/modes" ] || while IFS= read -r saved; do
    current=$(stat -L -c '%u:%g %a %n' "${saved#* * }" 2>/dev/null) || continue
    [ "$current" = "$saved" ] || printf '%s\n' "$saved"
  done <"$state/before/modes"
}

clear_files() {
  IFS=$nl swaps=
  for backup in $(list_backups); do
    path=${backup#"$state"/before/????}
    case $backup in
      "$state"/before/none/*) rm -f "$path" ;;
      *) make_parent "$path" && cp -pP "$backup" "$path.barque" && mv -f "$path.barque" "$path" ;;
    esac || return
    case $path in
      /etc/hostname) cat "$path" >/proc/sys/kernel/hostname ;;
      */systemd/system/*.swap) swaps=$swaps$nl${path##*/} ;;
      */timesyncd.conf.d/*) systemctl try-restart --no-block systemd-timesyncd.service ;;
    esac
  done
  [ ! -f "$state/before/made" ] || sort -r "$state/before/made" | while IFS= read -r created; do rmdir "$created" 2>/dev/null; done
  # without two leading zeros, GNU chmod keeps a directory's setgid bit
  changed_modes | while IFS=' ' read -r owner mode path; do chown "$owner" "$path" && chmod "00$mode" "$path" || exit; done || return
  [ ! -d /run/systemd/system ] || systemctl daemon-reload || return
  # a generated unit may be gone by now, or be named after another device
  for unit in $swaps; do ! systemctl cat -- "$unit" >/dev/null 2>&1 || systemctl start -- "$unit" || return; done
}

# Files that Barque wrote in full and somebody else has changed since. They are preserved.
left_others() {
  find "$state/before/own" -type f 2>/dev/null | while IFS= read -r record; do
    path=${record#"$state"/before/own}
    current=$(fingerprint "$path")
    IFS= read -r written_digest <"$record"
    [ -z "$current" ] || [ "$current" = "$written_digest" ] || [ "$current" = "$(fingerprint "$state/before/kept$path")" ] || printf '%s\n' "$path"
  done
}

# Lists the backup copies of all files that are unchanged since Barque wrote them.
list_backups() {
  find "$state/before/kept" "$state/before/none" ! -type d 2>/dev/null | while IFS= read -r backup; do
    path=${backup#"$state"/before/????} written_digest=
    current=$(fingerprint "$path")
    { IFS= read -r written_digest <"$state/before/own$path"; } 2>/dev/null
    case $backup:$current in
      "$state"/before/none/*:) continue ;;
      "$state"/before/none/*) [ "$current" = "$written_digest" ] || [ ! -s "$path" ] || continue ;;
      *:) ;;
      *) [ "$current" = "$written_digest" ] && [ "$current" != "$(fingerprint "$backup")" ] || continue ;;
    esac
    printf '%s\n' "$backup"
  done
}

# Whether other containers or virtual machines are behind a bridge, and so need IP forwarding.
has_other_bridges() { ls /sys/class/net | grep -qE '^(docker0|br-[0-9a-f]{12}|virbr|podman|cni-podman|lxcbr|lxdbr|incusbr)'; }

# Sysctls that differ from their saved values. A bridge sysctl that did not exist counts as 0.
left_settings() {
  [ -f "$state/before/settings" ] || return 0
  while IFS=' ' read -r key value; do
    current=$(cat "/proc/sys/$key" 2>/dev/null) || continue
    case $key:$value in
      net/bridge/*:) value=0 ;;
      net/ipv4/ip_forward:0 | net/ipv6/conf/all/forwarding:0 | */accept_redirects:1) ! has_other_bridges || continue ;;
      *:) continue ;;
    esac
    [ "$current" = "$value" ] || printf '%s\n' "$key"
  done <"$state/before/settings"
}

# Twice, because a change of ip_forward also changes accept_redirects.
clear_settings() { restore_settings && restore_settings; }
restore_settings() {
  for key in $(left_settings); do
    value=$(sed -n "s|^$key ||p" "$state/before/settings")
    printf '%s\n' "${value:-0}" >"/proc/sys/$key" || return
  done
}

# PREFIX DISABLED ADDED: lines of /etc/fstab that were commented out with PREFIX, got the options DISABLED, or were added with the
# options ADDED.
left_swap() { grep -sF -e "$1" -e "${2:?}" -e "${3:?}" /etc/fstab || :; }
clear_swap() {
  cp -p /etc/fstab /etc/fstab.barque && sed -e "s/^$1//" -e "s/${2:?}//" -e "/${3:?}/d" /etc/fstab >/etc/fstab.barque &&
    mv -f /etc/fstab.barque /etc/fstab && systemctl daemon-reload && swapon -a || return
  # for a partition that only systemd knows; this fails if the administrator has masked the target
  systemctl start --no-block swap.target 2>/dev/null || :
}

# MARK FILE...: the files with lines that were commented out with this marker.
left_lines() {
  mark=$1
  shift
  grep -ls "^$mark" "$@" || :
}
clear_lines() {
  for file in $(left_lines "$@"); do
    cp -p "$file" "$file.barque" && sed "s/^$1//" "$file" >"$file.barque" && mv -f "$file.barque" "$file" && restore_label "$file" || return
  done
}
