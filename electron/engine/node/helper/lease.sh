# The host's lease admits one operator at a time. Automatic certificate renewal takes it too (shared/templates/auto-renewal.ts).

# take OWNER RUN WHO | drop OWNER RUN | show. Each lease is a file with the next higher number; whoever creates that file wins. If there is
# a holder, prints one line each for its OWNER, RUN, WHO, `alive|busy|gone` and its session's PID. Status 3: refused.
verb_lease() {
  leases=$run/leases
  mkdir -p "$leases" || return
  case $1 in
    take)
      witness
      until held_by_other "$2" "$3"; do
        printf '%s\n' "$2" "$3" "$4" "$operator" "$since" >"$leases/.$$" && ln "$leases/.$$" "$leases/$((last + 1))" 2>/dev/null && {
          rm -f "$leases/.$$" "$leases/$last"
          # The renewal script of an earlier version takes no lease. It starts no renewal from now on, but one may be in progress.
          { [ -d "$run/renewal" ] && active renewal; } || return 0
          printf '%s\n' renewal unit barque-renewal.service alive 0
          return 3
        }
        [ -e "$leases/$((last + 1))" ] || return 1 # not somebody else's lease: the disk
      done
      rm -f "$leases/.$$"
      printf '%s\n' "$owner" "$holder" "$who" "$life" "$witness"
      return 3
      ;;
    drop)
      holder
      [ "$owner $holder" != "$2 $3" ] || { true >"$leases/.$$" && mv -f "$leases/.$$" "$leases/$last"; }
      ;;
    show)
      holder
      [ -z "$owner" ] || printf '%s\n' "$owner" "$holder" "$who" "$life" "$witness"
      ;;
  esac
}

# OWNER RUN: whether another run holds the lease. An owner may take over from its own dead run.
held_by_other() {
  holder
  case $life in
    free | gone) return 1 ;;
    busy) [ "$owner" != "$1" ] ;;
    alive) [ "$owner $holder" != "$1 $2" ] ;;
  esac
}

# Sets $last, $owner, $holder (its run), $who and $life: free, alive (connected), busy (disconnected, but its commands still run) or gone.
holder() {
  last=0 owner= holder= who= witness= begun= life=free
  set +f
  for lease in "$leases"/[0-9]*; do
    [ "${lease##*/}" = '[0-9]*' ] || [ "${lease##*/}" -le "$last" ] || last=${lease##*/}
  done
  set -f
  [ "$last" -eq 0 ] || { read -r owner && read -r holder && read -r who && read -r witness && read -r begun; } <"$leases/$last"
  [ -n "$owner" ] || return 0
  life=gone
  if process "$witness" && [ "$started" = "$begun" ]; then
    life=alive
  else
    set +f
    for command in "$state"/commands/*/argv; do
      command=${command%/argv}
      if active "${command##*/}"; then life=busy; fi
    done
    set -f
  fi
  return 0
}

# Sets $operator and $since to the PID and start time of the nearest ancestor that is neither a shell nor sudo. That process belongs to the
# SSH session and exits with it, even if a helper process is still busy.
witness() {
  operator=$$
  while process "$operator"; do
    case $name in
      sh | dash | bash | ash | busybox | env | sudo | su) operator=$above ;;
      *) break ;;
    esac
  done
  [ "$operator" -gt 1 ] || operator=$$
  process "$operator" && since=$started
}

# PID: sets $name, $above (its parent) and $started from /proc. A name may contain spaces and parentheses.
process() {
  { IFS= read -r stat <"/proc/$1/stat"; } 2>/dev/null || return
  name=${stat#*\(} && name=${name%)*}
  set -- ${stat##*) }
  above=$2 started=${20}
}
