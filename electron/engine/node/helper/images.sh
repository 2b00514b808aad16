# Images, in containerd's namespace k8s.io.

# SOCKET SECONDS
verb_images() { [ ! -S "$1" ] || timeout "$2" ctr -a "$1" -n k8s.io images ls; }

verb_content() { [ ! -S "$1" ] || timeout "$2" ctr -a "$1" -n k8s.io content ls -q; }

# SIZE SOCKET PIECE... + payload: an OCI archive, imported unpacked and pinned. A piece is so many bytes of the payload, or /HEX: a
# file of the store. Without --local it would go through containerd's transfer service, which takes half as much processor time again.
verb_import() {
  said=$run/import.$$ socket=$2
  shift 2
  for piece; do
    case $piece in
      /*) cat "$state/blobs$piece" ;;
      *) receive "$piece" ;;
    esac || break
  done | ctr -a "$socket" -n k8s.io images import --local --label io.cri-containerd.pinned=pinned - >"$said" 2>&1
  failed=$?
  # containerd does not sync what it unpacks: after a power cut its files would be empty, and still count as there
  if [ $failed -eq 0 ]; then sync </dev/null >/dev/null 2>&1 & else tail -c 4096 "$said" >&2; fi
  rm -f "$said"
  return $failed
}

# SOCKET NAME...
verb_pin() { set_pin pinned "$@"; }
verb_unpin() { set_pin '' "$@"; }
set_pin() {
  value=$1 socket=$2
  shift 2
  for name; do ctr -a "$socket" -n k8s.io images label "$name" "io.cri-containerd.pinned=$value" >/dev/null || return; done
}
