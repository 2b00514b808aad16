# The host's lease admits one operator at a time. Automatic certificate renewal takes it too (shared/templates/auto-renewal.ts).

# take OWNER RUN WHO | drop OWNER RUN | show. Each lease is a file with the next higher number; whoever creates that file wins. If there is
# a holder, prints one line each for its OWNER, RUN, WHO, `alive|busy|gone` and its session's PID. Status 3: refused.
verb_lease() {
  leases=$run/leases
  mkdir -p "$leases" || return
  case $1 in
    take)
      find_own_session
      until held_by_other "$2" "$3"; do
        printf '%s\n' "$2" "$3" "$4" "$own_session_pid" "$own_session_start" >"$leases/.$$" && ln "$leases/.$$" "$leases/$((last + 1))" 2>/dev/null && {
          rm -f "$leases/.$$" "$leases/$last"
          # The renewal script of an earlier version takes no lease. It starts no renewal from now on, but one may be in progress.
          { [ -d "$run/renewal" ] && is_unit_active renewal; } || return 0
          printf '%s\n' renewal unit barque-renewal.service alive 0
          return 3
        }
        [ -e "$leases/$((last + 1))" ] || return 1 # nobody won the race, so this is a disk error
      done
      rm -f "$leases/.$$"
      printf '%s\n' "$owner" "$holder" "$who" "$liveness" "$session_pid"
      return 3
      ;;
    drop)
      read_lease
      [ "$owner $holder" != "$2 $3" ] || { true >"$leases/.$$" && mv -f "$leases/.$$" "$leases/$last"; }
      ;;
    show)
      read_lease
      [ -z "$owner" ] || printf '%s\n' "$owner" "$holder" "$who" "$liveness" "$session_pid"
      ;;
  esac
}

# OWNER RUN: whether another run holds the lease. An owner may take over from its own dead run.
held_by_other() {
  read_lease
  case $liveness in
    free | gone) return 1 ;;
    busy) [ "$owner" != "$1" ] ;;
    alive) [ "$owner $holder" != "$1 $2" ] ;;
  esac
}

# Sets $last, $owner, $holder (its run), $who and $liveness: free, alive (connected), busy (disconnected, but its commands still run) or gone.
read_lease() {
  last=0 owner= holder= who= session_pid= session_start= liveness=free
  set +f
  for lease in "$leases"/[0-9]*; do
    [ "${lease##*/}" = '[0-9]*' ] || [ "${lease##*/}" -le "$last" ] || last=${lease##*/}
  done
  set -f
  [ "$last" -eq 0 ] || { read -r owner && read -r holder && read -r who && read -r session_pid && read -r session_start; } <"$leases/$last"
  [ -n "$owner" ] || return 0
  liveness=gone
  if read_process "$session_pid" && [ "$started" = "$session_start" ]; then
    liveness=alive
  else
    set +f
    for command in "$state"/commands/*/argv; do
      command=${command%/argv}
      if is_unit_active "${command##*/}"; then liveness=busy; fi
    done
    set -f
  fi
  return 0
}

# Sets $own_session_pid and $own_session_start to the PID and start time of the nearest ancestor that is neither a shell nor sudo.
# That process belongs to the SSH session and exits with it, even if a helper process is still busy.
find_own_session() {
  own_session_pid=$$
  while read_process "$own_session_pid"; do
    case $name in
      sh | dash | bash | ash | busybox | env | sudo | su) own_session_pid=$parent_pid ;;
      *) break ;;
    esac
  done
  [ "$own_session_pid" -gt 1 ] || own_session_pid=$$
  read_process "$own_session_pid" && own_session_start=$started
}

# PID: sets $name, $parent_pid (its parent) and $started from /proc. A name may contain spaces and parentheses.
read_process() {
  { IFS= read -r stat <"/proc/$1/stat"; } 2>/dev/null || return
  name=${stat#*\(} && name=${name%)*}
  set -- ${stat##*) }
  parent_pid=$2 started=${20}
}
