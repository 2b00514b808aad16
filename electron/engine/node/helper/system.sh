# Sysctls, kernel modules, swap, the hostname and systemd units.

# KEY/AS/PATH VALUE
verb_sysctl() { verb_note "$1" && printf '%s\n' "$2" >"/proc/sys/$1"; }

# KEY/AS/PATH...: saves the values of these sysctls before Barque or Kubernetes first changes them.
verb_note() {
  saved_sysctls=$state/before/settings
  mkdir -p "${saved_sysctls%/*}" && true >>"$saved_sysctls" || return
  for key; do
    grep -q "^$key " "$saved_sysctls" || printf '%s %s\n' "$key" "$(cat "/proc/sys/$key" 2>/dev/null)" >>"$saved_sysctls"
  done
}

verb_modprobe() { modprobe "$1"; }

# Turns swap off, and reloads systemd so that it sees the masks and the fstab that were written before.
verb_swapoff() { swapoff -a && { [ ! -d /run/systemd/system ] || systemctl daemon-reload; }; }

# Sets the transient hostname; /etc/hostname makes it persistent.
verb_hostname() { printf '%s\n' "$1" >/proc/sys/kernel/hostname; }

# UNIT start|enable STAMP. UNIT stop: stops the unit, which stays enabled. UNIT remove: stops and disables it, and deletes its file.
verb_service() {
  if [ "$2" = stop ]; then
    systemctl stop "$1"
    return
  fi
  if [ "$2" = remove ]; then
    unit=/etc/systemd/system/$1
    # also cleans up a unit whose file is already gone
    systemctl --no-reload disable "$1" || [ ! -e "$unit" ] || return
    systemctl stop "$1" && rm -f "$unit" "$run/stamps/$1" && systemctl daemon-reload || return
    systemctl reset-failed "$1" 2>/dev/null
    return 0
  fi
  previous_state=$(systemctl is-enabled "$1" 2>/dev/null)
  mkdir -p "$run/stamps" && systemctl --no-reload enable "$1" || return
  # systemd detects a changed file only by its mtime, so NeedDaemonReload is trusted only for a new unit
  { [ "$previous_state" = disabled ] && reload_can_wait "$1"; } || systemctl daemon-reload || return
  [ "$2" = start ] || return 0
  systemctl reset-failed "$1" 2>/dev/null
  # --no-block: etcd may wait for other members, which must not occupy a channel
  systemctl restart --no-block "$1" && printf '%s\n' "$3" >"$run/stamps/$1"
}

# UNIT: whether daemon-reload, which takes a third of a second, can be skipped. systemd loads a new unit on first use, and until a reload
# only misses the dependencies on it. That is harmless if only multi-user.target wants it and kubeadm has yet to run, since kubeadm reloads
# before it starts the kubelet.
reload_can_wait() {
  ! systemctl -q is-active kubelet.service && systemctl cat -- "$1" | grep -qx WantedBy=multi-user.target || return
  properties=$(systemctl show -p LoadState -p ActiveState -p UnitFileState -p FragmentPath -p NeedDaemonReload -- "$1") || return
  for wanted in LoadState=loaded ActiveState=inactive UnitFileState=enabled "FragmentPath=/etc/systemd/system/$1" NeedDaemonReload=no; do
    case $nl$properties$nl in *"$nl$wanted$nl"*) ;; *) return 1 ;; esac
  done
}
