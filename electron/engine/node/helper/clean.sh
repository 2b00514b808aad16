# Cleaning: a host gets rid of a cluster, and is again what it was.
#
#   left WHAT ARGUMENT...    a line for each thing that is still there; none where all of it is gone
#   clear WHAT ARGUMENT...   ends it
#
# WHAT is one of the functions below: pods, mounts, tree, cards, routes, rules, firewall, files, settings, swap, lines. Customers' data may be mounted below
# what is to go, and a local volume is a directory of the same file system: nothing is ever removed that something is mounted on or below.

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

# DIRECTORY...: notes each directory that exists, and each entry in it, as a directory of the same path below before/found. Its owner and
# mode go into before/modes: Barque, etcd and the kubelet make their directories private, which locks out whoever used them before.
verb_inventory() {
  noted=$state/before/inventoried found=$state/before/found
  (umask 022 && mkdir -p "$state") && mkdir -p "$state/before" && true >>"$noted" || return
  for directory; do
    ! grep -qxF "$directory" "$noted" || continue
    if [ -d "$directory" ]; then
      mkdir -p "$found$directory" && (cd "$directory" && find . -mindepth 1 -maxdepth 1 -print0) | (cd "$found$directory" && xargs -0 -r mkdir -p) || return
      stat -L -c '%u:%g %a %n' "$directory" >>"$state/before/modes" || return
    fi
    printf '%s\n' "$directory" >>"$noted" || return
  done
}

# SOCKET: the containers of containerd. Each that runs has a directory beside the socket.
left_pods() {
  tasks=${1%/*}/io.containerd.runtime.v2.task/k8s.io
  [ ! -d "$tasks" ] || ls "$tasks"
}

# First the names of the pods' networks go, so that each network ends with the last process in it, and its cards too. Then every container is
# asked to end: Keepalived gives up its address, a database closes its files. What still runs after 20 s is ended by force.
clear_pods() {
  # its containers outlive it, and only it can end them
  [ -z "$(left_pods "$1")" ] || systemctl start barque-containerd.service 2>/dev/null
  tasks=${1%/*}/io.containerd.runtime.v2.task/k8s.io
  find "$tasks" -mindepth 2 -maxdepth 2 -name config.json -exec cat {} + 2>/dev/null | grep -oE '"/[^"]*/netns/cni-[^"/]*"' | tr -d '"' | sort -u |
    while IFS= read -r network; do umount "$network" && rm -f "$network"; done
  ctr="ctr -a $1 -n k8s.io"
  left_pods "$1" | xargs -r -n 1 -P 8 $ctr tasks kill --signal TERM >/dev/null 2>&1
  tries=20
  while [ $tries -gt 0 ] && $ctr tasks ls 2>/dev/null | grep -q RUNNING; do
    sleep 1
    tries=$((tries - 1))
  done
  said=$(
    for task in $(left_pods "$1"); do
      $ctr tasks kill --all --signal KILL "$task"
      $ctr tasks delete --force "$task"
    done 2>&1
  )
  # the group of all pods: whoever is still in it ends too
  systemctl stop kubepods.slice 2>/dev/null
  [ -z "$(left_pods "$1")" ] || { printf '%s\n' "$said" >&2 && return 1; }
}

# Sets $token to a path that /proc/self/mounts writes with \040 for a space.
mount_point() {
  case $1 in
    *\\*) decode "$(printf '%s' "$1" | sed 's/\\/\\0/g')" ;;
    *) token=$1 ;;
  esac
}

# DIRECTORY: what is mounted below it, the latest first, as /proc/self/mounts writes it.
left_mounts() {
  below=$(cd -P "$1" 2>/dev/null && pwd -P) || return 0
  latest=
  while read -r _ at _; do
    mount_point "$at"
    case $token in "$below"/?*) latest=$at$nl$latest ;; esac
  done </proc/self/mounts
  printf %s "$latest"
}

# What cannot be taken off, since its server does not answer any more, is at least out of the way.
clear_mounts() {
  for at in $(left_mounts "$1"); do
    mount_point "$at"
    timeout -k 5 10 umount "$token" 2>/dev/null || umount -f -l "$token" || return
  done
}

# PATH PATTERN...: a file, or a directory with all that is in it; with patterns only what has such names there, and the directory once it
# is empty. One that is a link, or a file system of its own, was there before: it is emptied and stays. So does all that the
# inventory has found.
left_tree() { tree tell "$@"; }
clear_tree() { tree erase "$@"; }
tell() { printf '%s\n' "$1"; }
erase() { rm -rf "$1"; }

# tell|erase PATH PATTERN...
tree() {
  act=$1 path=$2
  shift 2
  found=$state/before/found$path
  if [ ! -d "$path" ]; then
    if [ $# = 0 ] && [ ! -d "$found" ] && { [ -e "$path" ] || [ -L "$path" ]; }; then $act "$path"; fi
    return
  fi
  real=$(cd -P "$path" && pwd -P) || return
  case $#$real in
    0/?*/?* | [1-9]*) ;;
    *) echo "$real is no cluster's alone" >&2 && return 1 ;;
  esac
  mounted=$nl
  while read -r _ at _; do
    mount_point "$at"
    mounted=$mounted$token$nl
  done </proc/self/mounts
  inside "$real" "$found" "$@" || return
  if [ -L "$path" ] || [ -d "$found" ] || [ -n "$(ls -A "$real")" ]; then return 0; fi
  case $mounted in *"$nl$real$nl"*) ;; *) $act "$real" ;; esac
}

# DIRECTORY INVENTORY PATTERN...: does $act to what is in it, and to nothing that something is mounted on or below.
inside() (
  directory=$1 found=$2
  shift 2
  set +f
  for entry in "$directory"/* "$directory"/.[!.]* "$directory"/..?*; do
    if [ ! -e "$entry" ] && [ ! -L "$entry" ] || ! fits "${entry##*/}" "$@" || [ -d "$found/${entry##*/}" ]; then continue; fi
    case $mounted in
      *"$nl$entry$nl"*) ;;
      *"$nl$entry/"*) inside "$entry" "$found/${entry##*/}" ;;
      *) $act "$entry" ;;
    esac || exit
  done
)

# NAME PATTERN...
fits() {
  name=$1
  shift
  [ $# -gt 0 ] || return 0
  for pattern; do
    case $name in $pattern) return 0 ;; esac
  done
  return 1
}

# NAME...: network cards that a pod network or kube-proxy has made.
left_cards() { for name; do [ ! -e "/sys/class/net/$name" ] || printf '%s\n' "$name"; done; }
# The veth of a pod stays in its bridge until the kernel has freed the pod's network namespace, which it does in the background.
clear_cards() {
  for name in $(left_cards "$@"); do
    for port in $(ls "/sys/class/net/$name/brif" 2>/dev/null | grep -E '^veth[0-9a-f]{8}$'); do ip link delete "$port" 2>/dev/null; done
    ip link delete "$name" || return
  done
}

# SUBNET: routes to other nodes' pods.
left_routes() { ip -4 route show root "$1"; }
clear_routes() { ip -4 route flush root "$1"; }

# PREFIX|PREFIX... SOCKET: chains of iptables with such names, and the rules that lead to them or have such a comment. All others stay as
# they are.
left_rules() {
  borrow "$2"
  for save in $(firewalls); do
    $enter $save | sed -nE "s/^:(($1)[^ ]*) .*/\1/p"
  done
  give_back "$2"
}

# To name a chain empties it (iptables-restore(8)); none can go that another still leads to, so they go once all are empty.
clear_rules() {
  failed=0
  borrow "$2"
  for save in $(firewalls); do
    restore="$enter ${save%save}restore --noflush"
    rules=$($enter $save) &&
      printf '%s\n' "$rules" | sed -nE -e '/^(\*|COMMIT)/p' -e "/^:($1)/p" -e "/^-A ($1)/d" -e "s/^-A (.* (-[jg] |--comment \"?)($1))/-D \1/p" | $restore &&
      printf '%s\n' "$rules" | sed -nE -e '/^(\*|COMMIT)/p' -e "s/^:(($1)[^ ]*) .*/-X \1/p" | $restore || failed=1
  done
  give_back "$2"
  return $failed
}

# The programs that print the rules of this host's firewalls. The old kind is asked only where it is in use: asking would begin it.
firewalls() {
  [ -z "$enter" ] || { echo iptables-nft-save ip6tables-nft-save && return; }
  for version in ip ip6; do
    if command -v ${version}tables-nft-save; then
      ! grep -qs . "/proc/net/${version}_tables_names" || command -v ${version}tables-legacy-save
    else
      command -v ${version}tables-save
    fi
  done
}

# SOCKET: Kubernetes needs no iptables on its hosts from 1.33 on. Where there is none, that of kube-proxy's image is used, by way of $enter.
borrow() {
  enter=
  if command -v iptables-save >/dev/null || [ ! -S "$1" ]; then return; fi
  image=$(ctr -a "$1" -n k8s.io images ls -q 2>/dev/null | grep -m 1 /kube-proxy:) && mkdir -p "$run/kube-proxy" &&
    ctr -a "$1" -n k8s.io images mount "$image" "$run/kube-proxy" >/dev/null && enter="chroot $run/kube-proxy"
}
give_back() {
  [ -z "$enter" ] || { ctr -a "$1" -n k8s.io images unmount --rm "$run/kube-proxy" >/dev/null && rmdir "$run/kube-proxy"; }
}

# SCRIPT: what Barque has added to the host's own firewalls, for the script that has added it to take back.
left_firewall() { [ ! -d "$state/firewall" ] || find "$state/firewall" -type f -exec cat {} +; }
# What is still noted then was added to a firewall that no longer runs.
clear_firewall() { true >"${1%/*}/rules" && /bin/sh "$1" && rm -rf "$state/firewall"; }

# Files, links and directories that Barque has put, changed or removed outside of its own directories. What somebody else has changed since is
# theirs.
left_files() {
  before | while IFS= read -r image; do printf '%s\n' "${image#"$state"/before/????}"; done
  [ ! -f "$state/before/made" ] || sort -r "$state/before/made" | while IFS= read -r made; do
    [ ! -d "$made" ] || [ -n "$(ls -A "$made")" ] || printf '%s\n' "$made"
  done
  changed_modes | cut -d ' ' -f 3-
}

# The lines of before/modes that no longer hold.
changed_modes() {
  [ ! -f "$state/before/modes" ] || while IFS= read -r was; do
    now=$(stat -L -c '%u:%g %a %n' "${was#* * }" 2>/dev/null) || continue
    [ "$now" = "$was" ] || printf '%s\n' "$was"
  done <"$state/before/modes"
}

clear_files() {
  IFS=$nl swaps=
  for image in $(before); do
    path=${image#"$state"/before/????}
    case $image in
      "$state"/before/none/*) rm -f "$path" ;;
      *) parent "$path" && cp -pP "$image" "$path.barque" && mv -f "$path.barque" "$path" ;;
    esac || return
    case $path in
      /etc/hostname) cat "$path" >/proc/sys/kernel/hostname ;;
      */systemd/system/*.swap) swaps=$swaps$nl${path##*/} ;;
      */timesyncd.conf.d/*) systemctl try-restart --no-block systemd-timesyncd.service ;;
    esac
  done
  [ ! -f "$state/before/made" ] || sort -r "$state/before/made" | while IFS= read -r made; do rmdir "$made" 2>/dev/null; done
  # without two leading zeros, GNU chmod keeps a directory's setgid bit
  changed_modes | while IFS=' ' read -r owner mode path; do chown "$owner" "$path" && chmod "00$mode" "$path" || exit; done || return
  [ ! -d /run/systemd/system ] || systemctl daemon-reload || return
  [ -z "$swaps" ] || systemctl start $swaps
}

# Files that Barque had put there as a whole, and somebody else has changed since: they stay.
left_others() {
  find "$state/before/own" -type f 2>/dev/null | while IFS= read -r put; do
    path=${put#"$state"/before/own}
    now=$(fingerprint "$path")
    IFS= read -r ours <"$put"
    [ -z "$now" ] || [ "$now" = "$ours" ] || [ "$now" = "$(fingerprint "$state/before/kept$path")" ] || printf '%s\n' "$path"
  done
}

# The before-images of what is still as Barque has left it.
before() {
  find "$state/before/kept" "$state/before/none" ! -type d 2>/dev/null | while IFS= read -r image; do
    path=${image#"$state"/before/????} ours=
    now=$(fingerprint "$path")
    { IFS= read -r ours <"$state/before/own$path"; } 2>/dev/null
    case $image:$now in
      "$state"/before/none/*:) continue ;;
      "$state"/before/none/*) [ "$now" = "$ours" ] || [ ! -s "$path" ] || continue ;;
      *:) ;;
      *) [ "$now" = "$ours" ] && [ "$now" != "$(fingerprint "$image")" ] || continue ;;
    esac
    printf '%s\n' "$image"
  done
}

# Whether containers or virtual machines of somebody else are behind a bridge: they need forwarding.
bridged() { ls /sys/class/net | grep -qE '^(docker0|br-[0-9a-f]{12}|virbr|podman|cni-podman|lxcbr|lxdbr|incusbr)'; }

# Kernel settings that are not what was noted of them. Bridges were not filtered where there was no setting for it.
left_settings() {
  [ -f "$state/before/settings" ] || return 0
  while IFS=' ' read -r key value; do
    now=$(cat "/proc/sys/$key" 2>/dev/null) || continue
    case $key:$value in
      net/bridge/*:) value=0 ;;
      net/ipv4/ip_forward:0) ! bridged || continue ;;
      *:) continue ;;
    esac
    [ "$now" = "$value" ] || printf '%s\n' "$key"
  done <"$state/before/settings"
}

clear_settings() {
  for key in $(left_settings); do
    value=$(sed -n "s|^$key ||p" "$state/before/settings")
    printf '%s\n' "${value:-0}" >"/proc/sys/$key" || return
  done
}

# MARK: lines of /etc/fstab that were put out of use with it.
left_swap() { grep -F "$1" /etc/fstab || :; }
clear_swap() {
  cp -p /etc/fstab /etc/fstab.barque && sed "s/^$1//" /etc/fstab >/etc/fstab.barque && mv -f /etc/fstab.barque /etc/fstab &&
    systemctl daemon-reload && swapon -a
}

# MARK FILE...: lines of other files that were put out of use with it.
left_lines() {
  mark=$1
  shift
  grep -ls "^$mark" "$@" || :
}
clear_lines() {
  for file in $(left_lines "$@"); do
    cp -p "$file" "$file.barque" && sed "s/^$1//" "$file" >"$file.barque" && mv -f "$file.barque" "$file" && label "$file" || return
  done
}
