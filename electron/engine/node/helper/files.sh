# Files.

# PATH: keeps what stood at the path before Barque first changed it, with its mode, where only root comes; or that nothing stood there.
keep() {
  kept=$state/before/kept$1 none=$state/before/none$1
  if [ -e "$kept" ] || [ -L "$kept" ] || [ -e "$none" ]; then return 0; fi
  if [ -e "$1" ] || [ -L "$1" ]; then
    mkdir -p "${kept%/*}" && cp -pP "$1" "$kept.new" && mv -f "$kept.new" "$kept"
  else
    mkdir -p "${none%/*}" && true >"$none"
  fi
}

# PATH WHAT: keeps what Barque has put there, so that it is known again: a digest, or `-> ` and where a link leads. Without WHAT only a part
# of it is Barque's.
own() {
  put=$state/before/own$1
  if [ -n "$2" ]; then mkdir -p "${put%/*}" && printf '%s\n' "$2" >"$put"; else rm -f "$put"; fi
}

# PATH: what is there, as `own` writes it.
fingerprint() {
  if [ -L "$1" ]; then
    printf '%s %s\n' '->' "$(readlink "$1")"
  elif [ -f "$1" ]; then
    digest=$(sha256sum <"$1") && printf '%s\n' "${digest%% *}"
  fi
}

# PATH: gives it the label that SELinux wants there. With that of the store, systemd starts no program.
label() { ! command -v restorecon >/dev/null || restorecon -F "$1" 2>/dev/null || :; }

parent() { [ -d "${1%/*}/" ] || directory "${1%/*}"; }

# PATH: makes a directory and those above it; which were made outside of Barque's own is kept.
directory() {
  missing=$1
  while [ -n "$missing" ] && [ ! -e "$missing" ]; do
    case $missing in
      "$state" | "$state"/* | "$run" | "$run"/*) ;;
      *) (umask 022 && mkdir -p "$state") && mkdir -p "$state/before" && printf '%s\n' "$missing" >>"$state/before/made" ;;
    esac
    missing=${missing%/*}
  done
  (umask 022 && mkdir -p "$1/")
}

# FILE: on the disk. `sync FILE` syncs every file system where coreutils are older than 8.24.
on_disk() { dd if=/dev/null of="$1" bs=1 conv=notrunc,fsync 2>/dev/null || sync; }

# PATH MODE SIZE keep|own|secret DIGEST + payload: the file with this content, at once or not at all; what it replaces is kept where
# `keep` says so. With a DIGEST other than -, only where what stands there has it. Barque's own files are not synced one by one: what a power cut takes, the next run finds missing.
verb_put() {
  [ ! -d "$1" ] || { echo "$1 is a directory" >&2 && return 1; }
  parent "$1" || return
  new=${1%/*}/.barque.$$
  (umask 077 && true >"$new") && chmod "$2" "$new" && receive "$3" >"$new" && [ "$(stat -c %s "$new")" = "$3" ] &&
    { [ "$5" = - ] || [ "$(sha256sum <"$1")" = "$5  -" ] || { echo "$1 has changed meanwhile" >&2 && false; }; } &&
    { [ "$4" != keep ] || { keep "$1" && whole=$([ "$5" != - ] || fingerprint "$new") && own "$1" "$whole"; }; } &&
    { [ "$4" = own ] || on_disk "$new"; } && mv -f "$new" "$1" && label "$1" && return
  rm -f "$new"
  return 1
}

# PATH MODE
verb_mkdir() { { [ -d "$1" ] || directory "$1"; } && chown 0:0 "$1" && chmod "$2" "$1"; }

# PATH TARGET keep|own|secret
verb_link() {
  if [ -d "$1" ] && [ ! -L "$1" ]; then echo "$1 is a directory" >&2 && return 1; fi
  parent "$1" && { [ "$3" != keep ] || { keep "$1" && own "$1" "-> $2"; }; } && ln -sfn "$2" "$1"
}

# PATH keep|own|secret: a whole directory only where it is Barque's own.
verb_remove() {
  case $1 in
    "$state"/?* | /opt/barque/blobs) rm -rf "$1" ;;
    *) { [ "$2" != keep ] || keep "$1"; } && rm -f "$1" ;;
  esac
}

# HEX, or DIRECTORY/HEX for another store than the usual one: sets $blob to the file and $hex to its digest.
locate() {
  case $1 in /*) blob=$1 ;; *) blob=$state/blobs/$1 ;; esac
  hex=${blob##*/}
}

# SIZE gzip|none HEX [STORED] + payload: a file for the store, which has the digest HEX once it is decompressed. With STORED, it is
# made of that one, which the usual store has, and the payload is empty.
verb_blob() {
  locate "$3"
  new=${blob%/*}/.$$
  [ -d "${blob%/*}" ] || { parent "${blob%/*}" && mkdir -p "${blob%/*}"; } || return
  # hashed afterwards, from memory: that costs less than handing it from one process to the next
  case $2${4:+ stored} in
    none) receive "$1" ;;
    gzip) receive "$1" | decompress ;;
    'gzip stored') decompress <"$state/blobs/$4" ;;
    'none stored') cat "$state/blobs/$4" ;;
  esac >"$new" && digest=$(sum <"$new") || { rm -f "$new" && return 1; }
  { [ "${digest%% *}" = "$hex" ] || { echo "has the digest ${digest%% *}" >&2 && false; }; } &&
    mv -f "$new" "$blob" && remember "$blob" "$hex" && return
  rm -f "$new"
  return 1
}

# Its input is in gzip's format. A zstd that was built with zlib reads that in little more than half of gzip's time.
decompress() {
  case $(zstd -vV </dev/null 2>&1) in
    *supports:*gzip*) zstd -dc ;;
    *) gzip -dc ;;
  esac
}

# The digest of its input, a space and more; to be called in a subshell, whose end it is. For large files: openssl is five times as fast.
sum() {
  ! command -v openssl >/dev/null || exec openssl dgst -sha256 -r
  exec sha256sum
}

# FROM TO: another name in the same file system.
verb_move() {
  if [ -e "$2" ] || [ -L "$2" ]; then echo "$2 exists" >&2 && return 1; fi
  mv "$1" "$2" && { sync "${2%/*}" 2>/dev/null || :; }
}

# PATH HEX keep|own|secret MODE: a file from the store, as a second name of it where it can be.
verb_install() {
  [ ! -d "$1" ] || { echo "$1 is a directory" >&2 && return 1; }
  new=${1%/*}/.barque.$$
  locate "$2"
  parent "$1" && chmod "$4" "$blob" && { ln "$blob" "$new" 2>/dev/null || cp -p "$blob" "$new"; } &&
    { [ "$3" != keep ] || { keep "$1" && own "$1" "$hex"; }; } && mv -f "$new" "$1" && label "$1" && remember "$1" "$hex"
  failed=$?
  rm -f "$new" # rename leaves both names of one file
  return $failed
}

# PATH HEX: what digest_of will find.
remember() {
  same=$(stat -c '%d.%i %y' "$1") && { [ -d "$run/digests" ] || mkdir -p "$run/digests"; } && printf '%s %s\n' "$2" "$same" >"$run/digests/${same%% *}"
}
