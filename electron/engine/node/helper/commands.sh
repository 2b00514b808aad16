# Supervised commands: they outlive the connection, in a transient unit barque-UNIT.service.

# UNIT CLUSTER ABSENT COUNT GUARD... ARGV...: prints `started`; `running` if the unit is already active; or `guarded WHY` if the path ABSENT
# exists, or if the guard command (COUNT arguments) prints anything or fails.
verb_start() {
  command=$state/commands/$1 unit=$1 cluster=$2
  if is_unit_active "$1"; then echo running && return; fi
  if [ "$3" != - ] && [ -e "$3" ]; then echo "guarded $3" && return; fi
  rest=${line#* * * * * * } words=$4 guard=
  shift 4
  while [ "$words" -gt 0 ]; do
    guard="$guard ${rest%% *}" rest=${rest#* } words=$((words - 1))
  done
  if [ -n "$guard" ]; then
    guard_output=$(run_encoded $guard) || guard_output="exit status $?"
    if [ -n "$guard_output" ]; then echo "guarded $guard_output" && return; fi
  fi
  set -- "$unit" "$cluster"
  mkdir -p "$command" && rm -f "$command"/pid "$command"/status "$command"/output "$command"/ended && true >"$command/output" && mkfifo "$command/ended" &&
    printf '%s\n' "$2" >"$command/cluster" &&
    printf '%s\n' "$rest" >"$command/argv" && # still encoded: systemd expands $ and % in what it is given
    printf '%s\n' "$script" >"$command/helper" || return
  systemctl reset-failed "barque-$1.service" 2>/dev/null
  systemd-run --quiet --unit="barque-$1.service" /bin/sh "$command/helper" supervise "$command" "$PATH" && echo started
}

# ENCODED...: decodes the arguments and runs them as a command, with a timeout of 15 s.
run_encoded() {
  words=$* && set --
  for encoded in $words; do
    decode "$encoded"
    set -- "$@" "$token"
  done
  timeout 15 "$@" </dev/null
}

is_unit_active() {
  case $(systemctl is-active "barque-$1.service" 2>/dev/null) in
    active | activating | deactivating | reloading) ;;
    # systemd does not answer while it re-executes itself, as after an update of its package
    '') { read -r unit_pid <"$state/commands/$1/pid" && kill -0 "$unit_pid"; } 2>/dev/null ;;
    *) return 1 ;;
  esac
}

# DIRECTORY PATH: the unit's main process. However it exits, readers of the fifo `ended` are woken up.
supervise() {
  cd "$1" && IFS= read -r line <argv && echo $$ >pid || exit
  PATH=$2 HOME=/root KUBECACHEDIR=$1/cache # kubectl and Helm would leave their cache in /root
  export PATH HOME KUBECACHEDIR
  set --
  for encoded in $line; do
    decode "$encoded"
    set -- "$@" "$token"
  done
  exec 9<>ended
  (umask 022 && exec "$@") </dev/null >output 2>&1 9>&-
  echo $? >status.new && { sync_kubeadm_files && sync output status.new 2>/dev/null || :; } && mv -f status.new status
  rm -f ended # so that a later `wait` does not block on the fifo
}

# Syncs kubeadm's files, which kubeadm does not do. After a power cut they would be empty although the command is recorded as finished.
sync_kubeadm_files() {
  find /etc/kubernetes /var/lib/kubelet -xdev -maxdepth 3 -type f -newer argv 2>/dev/null | while IFS= read -r file; do fsync_file "$file" || :; done
}

# UNIT OFFSET SECONDS: waits for the command to exit. Prints `none`, `running|lost CLUSTER` or `finished CLUSTER STATUS`, and up to 64 KiB
# of new output.
verb_wait() {
  command=$state/commands/$1 command_state=lost
  [ -f "$command/argv" ] || { echo none && return; }
  if [ ! -f "$command/status" ] && is_unit_active "$1"; then
    command_state=running
    # EOF on the fifo without a status file: the unit was stopped
    if [ "$3" -gt 0 ] && timeout "$3" cat "$command/ended" >/dev/null 2>&1 && ! is_unit_active "$1"; then command_state=lost; fi
  fi
  read -r cluster <"$command/cluster"
  if [ -f "$command/status" ] && read -r code <"$command/status"; then
    printf 'finished %s %s\n' "$cluster" "$code"
  else
    printf '%s %s\n' "$command_state" "$cluster"
  fi
  tail -c "+$(($2 + 1))" "$command/output" | head -c 65536
}

verb_stop() { if is_unit_active "$1"; then systemctl stop "barque-$1.service"; fi; }
