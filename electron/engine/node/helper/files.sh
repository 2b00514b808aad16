# Files.

# PATH: creates the parents of one of Barque's own files. The test saves a process.
make_own_parent() { [ -d "${1%/*}" ] || mkdir -p "${1%/*}"; }

# PATH: before Barque's first change, backs up the file with its mode in a directory that only root can read, or records that it did not
# exist.
back_up_original() {
  backup=$state/before/kept$1 absent_marker=$state/before/none$1
  if [ -e "$backup" ] || [ -L "$backup" ] || [ -e "$absent_marker" ]; then return 0; fi
  if [ -e "$1" ] || [ -L "$1" ]; then
    make_own_parent "$backup" && cp -pP "$1" "$backup.new" && mv -f "$backup.new" "$backup"
  else
    make_own_parent "$absent_marker" && true >"$absent_marker"
  fi
}

# PATH WHAT: records what Barque wrote, so that later changes are detected: a digest, or `-> ` and a link's target. WHAT is empty if Barque
# manages only a part of the file.
record_written() {
  record=$state/before/own$1
  if [ -n "$2" ]; then make_own_parent "$record" && printf '%s\n' "$2" >"$record"; else rm -f "$record"; fi
}

# PATH: prints the current digest or link target, in the format of `record_written`.
fingerprint() {
  if [ -L "$1" ]; then
    printf '%s %s\n' '->' "$(readlink "$1")"
  elif [ -f "$1" ]; then
    digest=$(sha256sum <"$1") && printf '%s\n' "${digest%% *}"
  fi
}

# PATH: restores its SELinux label. systemd does not start a binary that has the label of the blob store.
restore_label() { ! command -v restorecon >/dev/null || restorecon -F "$1" 2>/dev/null || :; }

make_parent() { [ -d "${1%/*}/" ] || make_directory "${1%/*}"; }

# PATH: creates a directory and its parents, and records those that were created outside of Barque's own directories.
make_directory() {
  missing=$1
  while [ -n "$missing" ] && [ ! -e "$missing" ]; do
    case $missing in
      "$state" | "$state"/* | "$run" | "$run"/*) ;;
      *)
        { [ -d "$state/before" ] || { (umask 022 && mkdir -p "$state") && mkdir -p "$state/before"; }; } &&
          printf '%s\n' "$missing" >>"$state/before/made"
        ;;
    esac
    missing=${missing%/*}
  done
  (umask 022 && mkdir -p "$1/")
}

# FILE: calls fsync on it. With coreutils older than 8.24, `sync FILE` would sync every file system.
fsync_file() { dd if=/dev/null of="$1" bs=1 conv=notrunc,fsync 2>/dev/null || sync; }

# PATH MODE SIZE keep|own|secret DIGEST + payload: writes the file atomically. With `keep`, the old file is backed up. With a DIGEST other
# than -, the old file must have that digest. Barque's own files are not synced: the next run restores what a power cut loses.
verb_put() {
  [ ! -d "$1" ] || { echo "$1 is a directory" >&2 && return 1; }
  make_parent "$1" || return
  new=${1%/*}/.barque.$$
  (umask 077 && true >"$new") && chmod "$2" "$new" && receive "$3" >"$new" && [ "$(stat -c %s "$new")" = "$3" ] &&
    { [ "$5" = - ] || [ "$(sha256sum <"$1")" = "$5  -" ] || { echo "$1 was modified concurrently" >&2 && false; }; } &&
    { [ "$4" != keep ] || { back_up_original "$1" && written_digest=$([ "$5" != - ] || fingerprint "$new") && record_written "$1" "$written_digest"; }; } &&
    { [ "$4" = own ] || fsync_file "$new"; } && mv -f "$new" "$1" && restore_label "$1" && return
  rm -f "$new"
  return 1
}

# PATH MODE
verb_mkdir() { { [ -d "$1" ] || make_directory "$1"; } && chown 0:0 "$1" && chmod "$2" "$1"; }

# PATH TARGET keep|own|secret
verb_link() {
  if [ -d "$1" ] && [ ! -L "$1" ]; then echo "$1 is a directory" >&2 && return 1; fi
  make_parent "$1" && { [ "$3" != keep ] || { back_up_original "$1" && record_written "$1" "-> $2"; }; } && ln -sfn "$2" "$1"
}

# PATH keep|own|secret: removes a file. Only Barque's own directories are removed recursively.
verb_remove() {
  case $1 in
    "$state"/?* | /opt/barque/blobs) rm -rf "$1" ;;
    *) { [ "$2" != keep ] || back_up_original "$1"; } && rm -f "$1" ;;
  esac
}

# HEX, or DIRECTORY/HEX for a blob store other than the default: sets $blob to the file and $hex to its digest.
locate_blob() {
  case $1 in /*) blob=$1 ;; *) blob=$state/blobs/$1 ;; esac
  hex=${blob##*/}
}

# SIZE gzip|none HEX [STORED] + payload: stores a blob whose decompressed digest is HEX. With STORED, the source is that blob of the default
# store, and the payload is empty.
verb_blob() {
  locate_blob "$3"
  new=${blob%/*}/.$$
  [ -d "${blob%/*}" ] || { make_parent "${blob%/*}" && mkdir -p "${blob%/*}"; } || return
  # hashing afterwards from the page cache is cheaper than piping through another process
  case $2${4:+ stored} in
    none) receive "$1" ;;
    gzip) receive "$1" | decompress ;;
    'gzip stored') decompress <"$state/blobs/$4" ;;
    'none stored') cat "$state/blobs/$4" ;;
  esac >"$new" && digest=$(sha256_stdin <"$new") || { rm -f "$new" && return 1; }
  { [ "${digest%% *}" = "$hex" ] || { echo "has the digest ${digest%% *}" >&2 && false; }; } &&
    mv -f "$new" "$blob" && cache_digest "$blob" "$hex" && return
  rm -f "$new"
  return 1
}

# Decompresses gzip from stdin. A zstd that was built with zlib needs little more than half of gzip's time.
decompress() {
  case $(zstd -vV </dev/null 2>&1) in
    *supports:*gzip*) zstd -dc ;;
    *) gzip -dc ;;
  esac
}

# Prints the SHA-256 of stdin, a space and more. It uses exec, so call it in a subshell. For large files openssl is five times as fast.
sha256_stdin() {
  ! command -v openssl >/dev/null || exec openssl dgst -sha256 -r
  exec sha256sum
}

# FROM TO: renames within one file system.
verb_move() {
  if [ -e "$2" ] || [ -L "$2" ]; then echo "$2 exists" >&2 && return 1; fi
  mv "$1" "$2" && { sync "${2%/*}" 2>/dev/null || :; }
}

# PATH HEX keep|own|secret MODE: installs a blob, as a hard link if possible.
verb_install() {
  [ ! -d "$1" ] || { echo "$1 is a directory" >&2 && return 1; }
  new=${1%/*}/.barque.$$
  locate_blob "$2"
  make_parent "$1" && chmod "$4" "$blob" && { ln "$blob" "$new" 2>/dev/null || cp -p "$blob" "$new"; } &&
    { [ "$3" != keep ] || { back_up_original "$1" && record_written "$1" "$hex"; }; } &&
    { { [ ! -L "$1" ] && [ "$new" -ef "$1" ]; } || mv -f "$new" "$1"; } && restore_label "$1" &&
    { [ "$1" -ef "$blob" ] || cache_digest "$1" "$hex"; } # a hard link shares the blob's cached digest
  failed=$?
  [ ! -e "$new" ] || rm -f "$new" # it was installed already, and some versions of mv refuse two names of one file
  return $failed
}

# PATH HEX: caches the digest for digest_of.
cache_digest() {
  file_id=$(stat -c '%d.%i %y' "$1") && make_own_parent "$run/digests/" && printf '%s %s\n' "$2" "$file_id" >"$run/digests/${file_id%% *}"
}
