# Relaying: a node receives blobs from the previous node of a chain, and streams them to the next.

# [TOKEN]: prints `HEX SIZE` for each stored blob, `HEX.part SIZE` for each partial one, and `ready` if the relay TOKEN can receive.
verb_stored() {
  [ -z "${1-}" ] || [ ! -p "$run-relay.$1" ] || echo ready
  cd "$state/blobs" 2>/dev/null || return 0
  set +f
  stat -c '%n %s' -- * 2>/dev/null || :
}

# USER: cleans up after interrupted relays, and then prints whether this host `receives` and `sends` blobs.
verb_relays() {
  end_relays
  set +f
  rm -rf "$run"/relay.* "$run"-relay.*
  set -f
  if find_authorized_keys "$1"; then
    untrust '[0-9a-f]*' && command -v setsid >/dev/null && command -v sshd >/dev/null && echo receives
  fi
  ! command -v setsid >/dev/null || ! command -v ssh >/dev/null || echo sends
}

# USER: sets $keys to the user's authorized_keys file, $owner to the user's UID:GID, and $editor_ids to the UID:GID that edits the file. That is
# the user, unless root owns every parent directory, as with an AuthorizedKeysFile that the administrator has configured.
find_authorized_keys() {
  entry=$({ getent passwd "$1" || grep -F "$1:" /etc/passwd | head -n 1; } 2>/dev/null)
  home=${entry%:*} && home=${home##*:}
  [ -d "$home" ] || return
  owner=$(printf '%s\n' "$entry" | cut -d : -f 3,4)
  # newer versions of OpenSSH print the keyword in mixed case
  keys=$(sshd -T -C "user=$1,host=localhost,addr=127.0.0.1" 2>/dev/null | sed -n 's/^[Aa]uthorized[Kk]eys[Ff]ile //p')
  keys=${keys%% *}
  case ${keys:=.ssh/authorized_keys} in *%h*) keys=${keys%%"%h"*}$home${keys#*"%h"} ;; esac
  case $keys in *%u*) keys=${keys%%"%u"*}$1${keys#*"%u"} ;; esac
  case $keys in /*) ;; *) keys=$home/$keys ;; esac
  ancestor=${keys%/*} editor_ids=0:0
  while [ -n "$ancestor" ]; do
    # a symlink and its target may have different owners
    case $(stat -c %u "$ancestor" 2>/dev/null)$(stat -L -c %u "$ancestor" 2>/dev/null) in '' | 00) ancestor=${ancestor%/*} ;; *) ancestor= editor_ids=$owner ;; esac
  done
}

# SCRIPT sh ARGUMENT...: runs the script as $editor_ids, without root's open descriptors. Root would follow symlinks that the user has planted.
run_as_editor() {
  if [ "$editor_ids" = 0:0 ]; then
    sh -c "$@"
  else
    chroot --userspec="$editor_ids" --groups="${editor_ids#*:}" / /bin/sh -c "$@"
  fi </dev/null 3>&- 4>&- 5<&- 6<&- 7>&-
}

# FILE LINE: appends the line. A suffix on the line records whether the file, or also its directory, had to be created.
add_line='umask 077
if [ -L "$1" ] || { [ -e "$1" ] && [ ! -f "$1" ]; }; then echo "$1 is not a regular file" >&2 && exit 1; fi
made=
[ -e "$1" ] || made=-made
[ -d "${1%/*}" ] || made=-made-both
mkdir -p "${1%/*}" || exit
[ ! -s "$1" ] || [ -z "$(tail -c 1 "$1")" ] || echo >>"$1"
printf "%s\n" "$2$made" >>"$1"'

# FILE PATTERN: removes matching lines, and the file and its directory if they were created for such a line.
drop_lines='[ -f "$1" ] && [ ! -L "$1" ] && grep -q "$2" "$1" || exit 0
made=$(grep "$2" "$1" | sed -n "s/.*-made/made/p")
new=$1.barque.$$
rm -f "$new" && cp -p "$1" "$new" && { grep -v "$2" "$1" >"$new" || [ $? -eq 1 ]; } && mv -f "$new" "$1" || exit
[ -z "$made" ] || [ -s "$1" ] || rm -f "$1" || exit
case $made in *both*) rmdir "${1%/*}" 2>/dev/null || : ;; esac'

# FROM KEY: authorizes this key, from these addresses, only for writing to the fifo $feed. The entry expires after 12 hours.
trust() {
  expiry=
  case $({ ssh -V || sshd -V; } 2>&1) in
    *OpenSSH_[1-6].* | *OpenSSH_7.[0-6]*) ;; # these versions reject a line with an unknown option
    *) expiry=,expiry-time=\"$(date -d "@$(($(date +%s) + 43200))" +%Y%m%d%H%M)\" ;;
  esac
  run_as_editor "$add_line" sh "$keys" "restrict,from=\"$1\"$expiry,command=\"exec cat >$feed\" $2 barque-relay-$token" || return
  # sshd reads it as the user
  [ "$editor_ids" = "$owner" ] || ! grep -q " barque-relay-$token-made" "$keys" || chown -h "$owner" "$keys"
}

# TOKEN: removes the entry that `trust` added.
untrust() { run_as_editor "$drop_lines" sh "$keys" " barque-relay-$1\(-made\(-both\)\{0,1\}\)\{0,1\}\$"; }

# Stops all relays except that of $dir and waits for their cleanup, because two relays must not write the same partial blob.
end_relays() {
  set +f
  for other in "$run"/relay.*; do
    [ "$other" != "${dir-}" ] && { read -r pid <"$other/pid"; } 2>/dev/null || continue
    tries=50
    while [ $tries -gt 0 ] && grep -q "$other" "/proc/$pid/cmdline" 2>/dev/null; do
      kill "$pid" 2>/dev/null
      sleep 0.1 2>/dev/null || sleep 1
      tries=$((tries - 1))
    done
  done
  set -f
}

# SIZE TOKEN [USER FROM KEY] + payload: receives and forwards the blobs that relay.TOKEN/items lists. The payload is one byte that signals
# that all hosts are ready. Without USER this is the first host, and the blobs follow in the payload. EOF on stdin stops the relay. Status
# 20: the next host does not accept data. 21: this host failed. 22: the input ended too soon.
verb_relay() {
  dir=$run/relay.$2
  mkdir -p "$dir" && printf '%s\n' "$script" >"$dir/helper" || return 21
  exec 5<&0
  setsid /bin/sh "$dir/helper" relay "$state" "$run" "$PATH" "$@" <&5 5<&- &
  wait $!
}

# Runs in its own session, so that all its processes can be stopped together and its cleanup runs even if the helper dies.
relay() {
  state=$1 run=$2 PATH=$3 token=$5 dir=$2/relay.$5 feed=$2-relay.$5 blobs=$1/blobs user=${6-}
  HOME=$run
  export PATH HOME
  trap 'exit 22' TERM HUP INT
  trap clean_up_relay EXIT
  exec 5<&0
  end_relays
  echo $$ >"$dir/pid" && mkdir -p "$blobs" || return 21
  if [ -n "$user" ]; then
    find_authorized_keys "$user" || { echo "$user has no home directory" >&2 && return 21; }
    trust "$7" "$8" && mkfifo -m 200 "$feed" && chown "$owner" "$feed" || return 21
  fi
  [ "$(receive 1)" = . ] || return 22
  pump <&5 &
  pump=$!
  [ "$4" -gt 1 ] || { receive 1 && kill $$; } <&5 >/dev/null 2>&1 &
  wait $pump
}

clean_up_relay() {
  trap '' TERM
  kill -TERM 0
  [ -z "$user" ] || untrust "$token"
  rm -rf "$feed" "$dir"
}

# Copies the items in order from fd 6 to the blob store and to fd 7.
pump() {
  ssh_pid= verifier_pids=
  if [ -f "$dir/config" ]; then
    mkfifo "$dir/out" || return 21
    # `false` runs only if sshd's settings override the key's forced command; a shell would execute the blobs as commands
    ssh -F "$dir/config" next false <"$dir/out" >/dev/null 2>"$dir/ssh.log" 5<&- &
    ssh_pid=$!
    exec 7>"$dir/out"
  fi
  if [ -n "$user" ]; then exec 6<"$feed"; else exec 6<&0; fi
  while read -r item; do
    transfer_item $item && continue
    failed=$?
    [ -n "$ssh_pid" ] && { sleep 1 && ! kill -0 $ssh_pid 2>/dev/null; } && tail -n 5 "$dir/ssh.log" >&2 && failed=20
    return $failed
  done <"$dir/items"
  exec 7>&- 6<&-
  for verifier_pid in $verifier_pids; do wait "$verifier_pid" || return 21; done
  [ -z "$ssh_pid" ] || wait $ssh_pid || { tail -n 5 "$dir/ssh.log" >&2 && return 20; }
}

# HEX FROM SIZE wire|store take|pass on|end: transfers one blob, starting at the offset FROM. It is read from the network (`wire`) or
# the blob store; `take` stores it, and `on` forwards it to the next host.
transfer_item() {
  part=$blobs/$1.part
  case $5,$2 in
    take,0) true >"$part" ;;
    take,*) dd if=/dev/null of="$part" bs=1 seek="$2" status=none ;;
  esac || return 21
  case $5,$6 in
    take,on) read_item "$@" | tee -a "$part" >&7 ;;
    take,end) read_item "$@" >>"$part" ;;
    pass,on) read_item "$@" >&7 ;;
  esac || return 21
  [ "$5" = take ] || return 0
  [ "$(stat -c %s "$part")" = "$3" ] || return 22
  verify_blob "$1" &
  verifier_pids="$verifier_pids $!"
}

read_item() { if [ "$4" = store ]; then tail -c "+$(($2 + 1))" "$blobs/$1"; else receive $(($3 - $2)) <&6; fi; }

# HEX: verifies the digest of a fully received blob, and gives it its final name.
verify_blob() {
  digest=$(sha256_stdin <"$blobs/$1.part") && digest=${digest%% *}
  if [ "$digest" = "$1" ]; then
    mv -f "$blobs/$1.part" "$blobs/$1"
  else
    rm -f "$blobs/$1.part"
    echo "$1 arrived with the digest $digest" >&2
    return 1
  fi
}
