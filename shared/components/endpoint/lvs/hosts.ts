import { layout } from '../../../model/layout.ts';
import { problem } from '../../../problems/problem.ts';
import type { ExtraHosts } from '../extra-hosts.ts';
import { keepalivedPaths } from '../keepalived/keepalived.ts';
import { ipvsName, parseIpvsServices, ipvsTable } from './ipvs.ts';

export const directorUnit = 'barque-lvs.service';

const root = '/opt/barque/lvs';
export const directorPaths = {
  /** The layer of Keepalived's image, and where it is unpacked. */
  archive: `${root}.tar.gz`,
  root,
  program: `${root}/usr/sbin/keepalived`,
  config: `${layout.config}/lvs/keepalived.conf`,
  script: `${layout.config}/lvs/director`,
  /** The revision of the configuration that Keepalived is using. */
  revision: keepalivedPaths.revision,
} as const;

/** The LVS directors: dedicated load balancer hosts outside the cluster, which hold the VIP and forward to the masters. */
export const directors: ExtraHosts = {
  max: 8,
  program: directorPaths.program,
  units: [directorUnit],
  probe: {
    programs: ['tar', 'gzip', 'iptables', 'nft'],
    // fails if the kernel has no IPVS, and loads no module
    command: ['sh', '-c', `cat ${ipvsTable} 2>/dev/null || modprobe --dry-run --all ip_vs ip_vs_rr`],
  },
  backends: (table, service) => parseIpvsServices(table).get(ipvsName(service)),
  peerTraffic: [
    {
      protocol: 'vrrp',
      port: '',
      why: { en: 'VRRP: elects the LVS director that holds the VIP', zh: 'VRRP：决定虚拟 IP 在哪台调度器上' },
    },
  ],
  problems: {
    count: (params) => problem('spec.directors', params),
    single: () => problem('check.one-director', {}),
    // a simulated cluster cannot have directors
    practice: () => problem('check.director-practice', {}),
    missingBackends: (host, missing) => problem('health.director', { missing }, { host }),
  },
  labels: {
    plural: { en: 'LVS directors', zh: 'LVS 调度器' },
    label: 'LVS',
    field: {
      label: { en: 'Directors', zh: '调度器' },
      hint: {
        en: 'The addresses of two hosts outside the cluster, separated by commas. They use the default SSH login, and are checked before the deployment starts.',
        zh: '两台不属于集群节点的主机的 IP，以逗号分隔。使用共用的登录方式，在部署开始前检查。',
      },
    },
    status: ({ state, pool }) =>
      ({
        running:
          pool.length === 0
            ? { en: 'cannot reach any API server', zh: '无法访问任何 API server' }
            : { en: `forwards to ${pool.join(', ')}`, zh: `转发到 ${pool.join('、')}` },
        stopped: { en: 'LVS is not running; apply the spec to start it', zh: 'LVS 未运行；应用配置即可启动' },
        unknown: { en: 'unknown: host unreachable', zh: '未知：主机不可达' },
      })[state],
    checkMethods: {
      directors: {
        en: [
          'Read the kernel modules, tools, NICs and IPVS table of each LVS director',
          'A dedicated host with IPVS, in the VIP’s subnet',
        ],
        zh: ['读取每台调度器的内核模块、程序、网卡和 IPVS 表', '支持 IPVS 的独立主机，且在虚拟 IP 所在网段内'],
      },
    },
    testMethods: {
      'directors-serve': {
        en: [
          'Read the IPVS table of every LVS director, and look for the VIP on its NICs',
          'Each director lists all masters as backends, and exactly one holds the VIP',
        ],
        zh: ['读取每台调度器的 IPVS 表，并在其网卡上查找虚拟 IP', '每台均列出所有 master，恰好一台持有虚拟 IP'],
      },
    },
  },
};
