# The entry point. It comes last, so that a truncated script does nothing.

main() {
  unset IFS
  set -f
  umask 077
  LC_ALL=C
  export LC_ALL
  # Nothing that Barque runs may use a proxy, and kubeadm would copy one into the control plane's pods. The probe still reports it.
  login_proxies=
  for name in http_proxy https_proxy all_proxy HTTP_PROXY HTTPS_PROXY ALL_PROXY; do
    eval "login_proxies=\${login_proxies}$name=\${$name-}\$nl"
    unset "$name"
  done
  unset no_proxy NO_PROXY
  case ${1-} in
    supervise | relay)
      "$@"
      return
      ;;
  esac
  IFS= read -r line && set -- $line && decode "$1" && state=$token && decode "$2" && run=$token && decode "$3" && PATH=$token || return
  HOME=$run # for kubectl's cache
  GOGC=400  # kubectl and ctr spend a fifth of their run time on garbage collection unless their heap may grow
  export PATH HOME GOGC
  # others may traverse but not list it: runc needs access as the user of a pod's user namespace
  [ -d "$run" ] || { mkdir -p "$run" && chmod 711 "$run"; }
  [ -d "$run" ] && echo "barque-node 1 $(id -u)" && serve
}
main "$@"
