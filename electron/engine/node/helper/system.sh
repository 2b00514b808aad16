# The system.

# KEY/AS/PATH VALUE
verb_sysctl() { verb_note "$1" && printf '%s\n' "$2" >"/proc/sys/$1"; }

# KEY/AS/PATH...: keeps what these settings are before Barque or Kubernetes first changes them.
verb_note() {
  noted=$state/before/settings
  mkdir -p "${noted%/*}" && true >>"$noted" || return
  for key; do
    grep -q "^$key " "$noted" || printf '%s %s\n' "$key" "$(cat "/proc/sys/$key" 2>/dev/null)" >>"$noted"
  done
}

verb_modprobe() { modprobe "$1"; }

# Swap off; systemd learns which of its units were masked before.
verb_swapoff() { swapoff -a && { [ ! -d /run/systemd/system ] || systemctl daemon-reload; }; }

# The name now; /etc/hostname keeps it.
verb_hostname() { printf '%s\n' "$1" >/proc/sys/kernel/hostname; }

# UNIT start|enable STAMP; UNIT stop: not now, but with the host; UNIT remove: stopped, not started with the host, its file gone.
verb_service() {
  if [ "$2" = stop ]; then
    systemctl stop "$1"
    return
  fi
  if [ "$2" = remove ]; then
    unit=/etc/systemd/system/$1
    # what is left of one whose file is gone is taken along
    systemctl --no-reload disable "$1" || [ ! -e "$unit" ] || return
    systemctl stop "$1" && rm -f "$unit" "$run/stamps/$1" && systemctl daemon-reload || return
    systemctl reset-failed "$1" 2>/dev/null
    return 0
  fi
  before=$(systemctl is-enabled "$1" 2>/dev/null)
  mkdir -p "$run/stamps" && systemctl --no-reload enable "$1" || return
  # systemd tells a changed file only by its time, so it is believed only about a new unit
  { [ "$before" = disabled ] && reload_can_wait "$1"; } || systemctl daemon-reload || return
  [ "$2" = start ] || return 0
  systemctl reset-failed "$1" 2>/dev/null
  # without waiting: etcd may take until others are there, and a channel is not to be kept for that
  systemctl restart --no-block "$1" && printf '%s\n' "$3" >"$run/stamps/$1"
}

# UNIT: systemd reads a new unit when it is first named, and a reload of all units takes a third of a second. Until then it only does not know
# who wants the unit. That can wait if only the boot wants it, and if kubeadm is still to come, which reloads before it starts the kubelet.
reload_can_wait() {
  ! systemctl -q is-active kubelet.service && systemctl cat -- "$1" | grep -qx WantedBy=multi-user.target || return
  shown=$(systemctl show -p LoadState -p ActiveState -p UnitFileState -p FragmentPath -p NeedDaemonReload -- "$1") || return
  for wanted in LoadState=loaded ActiveState=inactive UnitFileState=enabled "FragmentPath=/etc/systemd/system/$1" NeedDaemonReload=no; do
    case $nl$shown$nl in *"$nl$wanted$nl"*) ;; *) return 1 ;; esac
  done
}
