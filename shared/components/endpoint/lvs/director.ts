import type { Configuration } from '../../load-balancer/pod.ts';
import { hashRevision } from '../../../model/text/revision.ts';
import type { ComponentNode } from '../../component.ts';
import type { VirtualService } from '../endpoint.ts';
import { faultTracking, garpSettings, keepalivedRun, unicastLines } from '../keepalived/keepalived.ts';
import { addressCheck, vipReleaseCheck } from '../keepalived/health-check.ts';
import { ipvsName, ipvsTable } from './ipvs.ts';
import { directorPaths } from './hosts.ts';

// Sources: keepalived.conf(5), ld.so(8), https://docs.kernel.org/networking/ipvs-sysctl.html

const { root } = directorPaths;

/** The kernel settings that a director (a dedicated LVS load balancer in front of the API servers) turns on. */
export const directorSysctls = [
  // replies are routed back through the director
  'net.ipv4.ip_forward',
  // lets the masquerading rule see what IPVS forwards
  'net.ipv4.vs.conntrack',
  // resets the connections to a master that has left the pool
  'net.ipv4.vs.expire_nodest_conn',
  // a segment outside the window would miss the translation, and be answered with a reset
  'net.netfilter.nf_conntrack_tcp_be_liberal',
] as const;

/** The addresses of a director's backends and VRRP peers. */
export interface DirectorMembers {
  readonly masters: readonly string[];
  readonly directors: readonly string[];
  /** Whether VRRP advertisements from hosts outside `directors` are ignored. */
  readonly peersOnly: boolean;
}

/**
 * keepalived.conf. The director that has the VIP keeps it while it can forward to a master.
 * - TCP_CHECK can have a short timeout, because the kernel accepts a connection however busy the host is. It detects a lost host
 *   in 1.3 s, before a client's third retransmission.
 * - SSL_GET of `/readyz` may take as long as an etcd election. The checks are frequent enough to fail twice in the second that a
 *   killed API server is down: the restarted server accepts connections long before it answers them.
 * - `alpha`: a master gets requests only once it has passed both checks.
 * - `rr`: least-connections scheduling would send all new connections to a master that was just lost.
 * - `lvs_flush` removes the IPVS entries of a killed Keepalived. A reload keeps the table and its connections.
 */
export function directorConfiguration(service: VirtualService, members: DirectorMembers, node: ComponentNode): Configuration {
  const { address, port, virtualRouterId } = service;
  const { nic } = node;
  if (!nic) throw new Error(`cannot configure Keepalived on ${node.name}: no NIC has its address`);
  const unicast = unicastLines(members.directors.toSorted(), node, members.peersOnly);
  const tracking = faultTracking(unicast, ['ended']);
  const realServer = (master: string): string => `    real_server ${master} ${port} {
        TCP_CHECK {
            delay_loop 0.25
            connect_timeout 0.5
            retry 1
            delay_before_retry 0.05
        }
        SSL_GET {
            url {
                path /readyz
                status_code 200
            }
            delay_loop 0.7
            connect_timeout 2
            retry 1
            delay_before_retry 0.1
        }
    }
`;
  const text = (revision: string): string => `global_defs {
    router_id ${node.name}
    process_names
    lvs_flush
    vrrp_version 3
    vrrp_priority -20
    script_user root
    enable_script_security
${garpSettings}}

vrrp_script forwards {
    script "/bin/sh ${directorPaths.script} check ${revision}"
    interval 2
    timeout 10
    fall 1
    rise 1
    weight 50
    init_fail
}

${tracking.files}vrrp_instance api {
    state BACKUP
    interface ${nic.name}
    virtual_router_id ${virtualRouterId}
    priority 100
    advert_int 0.2
${unicast}    virtual_ipaddress {
        ${address}/${node.prefix} dev ${nic.name}
    }
    track_script {
        forwards
    }
${tracking.tracked}}

virtual_server ${address} ${port} {
    protocol TCP
    lvs_method NAT
    lvs_sched rr
    alpha
${members.masters.toSorted().map(realServer).join('')}}
`;
  const revision = hashRevision(text(''));
  return { text: text(revision), revision };
}

/**
 * Runs Keepalived with the loader and the libraries of its image, so that the host needs no package and no container runtime.
 * Every check restores the masquerading rule and the kernel settings, which a reload of the host's firewall or sysctls removes.
 * In the script, `masquerades` tests for that rule, `forward` restores it and the sysctls, and `noted` is the recorded revision.
 */
export function directorScript(service: VirtualService, node: ComponentNode): string {
  const { address, port } = service;
  const { config, revision, program } = directorPaths;
  const indent = (lines: string): string => lines.replace(/^(?=.)/gm, '    ');
  return `# An LVS director: start | check REVISION | ready | stopped
rule='POSTROUTING -p tcp -m conntrack --ctorigdst ${address} --ctorigdstport ${port} -j MASQUERADE'
if command -v iptables >/dev/null; then
  masquerades() { iptables -w -t nat -C $rule 2>/dev/null; }
  masquerade() { iptables -w -t nat -I $rule; }
  unmasquerade() { iptables -w -t nat -D $rule; }
else
  masquerades() { case $(nft list table ip barque-lvs 2>/dev/null) in *masquerade*) ;; *) false ;; esac; }
  masquerade() {
    nft 'add table ip barque-lvs
      add chain ip barque-lvs postrouting { type nat hook postrouting priority 100; }
      add rule ip barque-lvs postrouting ct original ip daddr ${address} tcp dport ${port} masquerade'
  }
  unmasquerade() { nft delete table ip barque-lvs; }
fi
forward() {
  masquerades || masquerade || return
  for setting in ${directorSysctls.map((key) => key.replaceAll('.', '/')).join(' ')}; do
    # dash gets one byte of such a file, and then fails
    value=
    read -r value <"/proc/sys/$setting"
    [ "$value" = 1 ] || echo 1 >"/proc/sys/$setting" || return
  done
}

case $1 in
  start)
    mkdir -p ${keepalivedRun} && modprobe -a ip_vs ip_vs_rr && forward || exit
    set -- ${root}/lib/*-linux-gnu
    OPENSSL_CONF=/dev/null exec "$1"/ld-linux-* --inhibit-cache --library-path "$1:${root}/usr/lib/\${1##*/}" ${program} \\
      --dont-fork --log-console --no-syslog --use-file ${config} \\
      --pid ${keepalivedRun}/main.pid --vrrp_pid ${keepalivedRun}/vrrp.pid --checkers_pid ${keepalivedRun}/checkers.pid
    ;;
  check)
    exec 2>/dev/null
    read -r noted <${revision}
    [ "$noted" = "$2" ] || echo "$2" >${revision}
${indent(addressCheck(node))}    forward || exit
${indent(vipReleaseCheck)}    # whether a real server follows the service's line
    while read -r line; do
      case $line in '${ipvsName(service)} '*) read -r arrow _ && [ "$arrow" = '->' ] && exit ;; esac
    done <${ipvsTable}
    exit 1
    ;;
  ready)
    [ -s ${revision} ] && masquerades && grep -q '^${ipvsName(service)} ' ${ipvsTable}
    ;;
  stopped)
    # a killed Keepalived leaves the VIP
    ip -o -4 address show to ${address}/32 | while read -r _ nic _ cidr _; do ip address del "$cidr" dev "$nic"; done
    rm -f ${revision} ${keepalivedRun}/*.pid
    ! masquerades || unmasquerade
    ;;
esac
`;
}

export const directorUnitText = `[Unit]
Description=LVS director of the Kubernetes API (Barque)
Wants=network-online.target
After=network-online.target
RequiresMountsFor=${root}

[Service]
ExecStart=/bin/sh ${directorPaths.script} start
ExecReload=/bin/sh -c 'kill -HUP $$MAINPID'
ExecStopPost=/bin/sh ${directorPaths.script} stopped
KillMode=mixed
Restart=always
RestartSec=3

[Install]
WantedBy=multi-user.target
`;
