import { layout } from '../../../model/layout.ts';
import type { ComponentNode, Peer } from '../../component.ts';
import { hashRevision } from '../../../model/text/revision.ts';
import { yaml } from '../../../model/text/yaml.ts';

// Sources: keepalived.conf(5), https://www.keepalived.org/manpage.html; RFC 5798 (VRRP version 3).

const directory = `${layout.config}/keepalived`;
/** Files that Barque and the health check exchange; the path is the same in the container. They are deleted by a reboot. */
const run = `${layout.run}/keepalived`;

export const keepalivedPaths = {
  config: `${directory}/keepalived.conf`,
  check: `${directory}/check-api`,
  pod: `${layout.staticPods}/keepalived.yaml`,
  /**
   * The VIP release file: a time in seconds since the epoch, by the host's clock. Until then the master counts as unhealthy and
   * gives the VIP to another.
   */
  vipRelease: `${run}/aside`,
  /** The VIP release file of earlier Barque versions. The master releases the VIP while this file exists. */
  legacyVipRelease: `${directory}/aside`,
  /** Contains 1 for a moment when the API server has exited, 2 while the node address is gone, and otherwise 0. */
  apiExited: `${run}/api-ended`,
  /** Contains 1 until the master has served the API, and once it has not for a minute; otherwise 0. */
  apiLost: `${run}/api-lost`,
  /** The revision of the configuration that Keepalived is using, written by the health check. */
  revision: `${run}/revision`,
} as const;

/** Where the endpoint's processes exchange files on a host; the path is the same in their containers. */
export const keepalivedRun = run;
export const keepalivedDirectory = directory;

/** The name of Keepalived's container. */
export const keepalivedContainer = 'keepalived';

/** The configuration directory's path in the container. */
const containerDirectory = '/etc/keepalived';

/** The settings of the endpoint. */
export interface Settings {
  readonly address: string;
  readonly port: number;
  readonly virtualRouterId: number;
  /** Whether VRRP adverts are accepted only from the unicast peers. */
  readonly peersOnly?: boolean;
  /** A second address of the VIP's holder. It is not in the adverts, so masters agree whether or not they have it yet. */
  readonly additionalVip?: string | undefined;
}

/**
 * keepalived.conf. docs/reference/downtime.md has the failover times. No request fails when a master returns.
 * - All masters start as BACKUP with the same priority, and a healthy API server adds 50. So the master with the VIP keeps it
 *   while it is healthy.
 * - No `nopreempt`: it would leave the VIP on a master without an API server.
 * - A single master always has a weight, so it keeps the VIP however slow its API server is.
 * - `init_fail`: a master that starts counts as unhealthy until its API server has answered.
 * - The check fails after two failed requests, 0.6 s apart, and VRRP needs another 0.7 s (3 adverts and the skew). An election in
 *   etcd delays at most one answer, so it has no effect.
 * - A refused connection needs no second request. Keepalived sees the file `api-ended` change at once, enters the FAULT state, and its
 *   advert with priority 0 lets a backup take over after the skew alone. FAULT is brief, so that some master has the VIP even
 *   if no API server runs.
 * - Two backups may take the VIP at the same moment, until one of them yields. If the loser sent the last gratuitous ARP,
 *   clients would send to it for 5 s, until the winner's next one (seen in one of twenty failovers). So gratuitous ARP is
 *   repeated every 100 ms for a second, and then every 5 s: a winner that received no advert from the loser would not repeat it.
 * - Each unicast peer needs its own line: keepalived ignores all but the first on a line.
 * - `peersOnly`: otherwise one pod with a raw socket can make all masters give up the VIP. A removed master that restarts
 *   would then ignore the adverts of its replacement, which is not among its peers, and claim the VIP. So with `peersOnly`, a
 *   master whose API server is lost (`api-lost`) stays in FAULT. A failed check is not enough: under load, or while etcd is
 *   slow, all masters fail theirs at once, and none would have the VIP.
 * - The check gets the revision of the configuration as an argument and records it. This shows which configuration Keepalived is
 *   using, because it reads a changed one only after SIGHUP. A reload keeps the state and the VIP, even on all masters at
 *   once, so the files can change while the pod is running.
 */
export const keepalivedConfig = (settings: Settings, peerList: readonly Peer[], node: ComponentNode): string =>
  renderConfig(settings, peerList, node, keepalivedRevision(settings, peerList, node));

/** A hash that identifies the version of the configuration. */
export const keepalivedRevision = (settings: Settings, peerList: readonly Peer[], node: ComponentNode): string =>
  hashRevision(renderConfig(settings, peerList, node, ''));

/** The lines of `global_defs` for gratuitous ARP. */
export const garpSettings = `    vrrp_garp_master_repeat 10
    vrrp_garp_interval 0.1
    vrrp_garp_master_delay 1
    vrrp_garp_master_refresh 5
`;

/**
 * The lines of `vrrp_instance` that name the peers. Empty for a single host: Keepalived rejects an empty `unicast_peer` block,
 * and is going to reject `unicast_src_ip` without peers.
 */
export function unicastLines(peerList: readonly string[], { nodeAddress }: Peer, peersOnly: boolean): string {
  // a removed master's address may have been reused by another host
  const peers = [...new Set(peerList)].filter((address) => address !== nodeAddress);
  // a pod's packet may have a peer's address, by masquerading or by forgery, but it has been routed and so has a lower TTL
  const block = peers.map((peer) => `        ${peer}${peersOnly ? ' min_ttl 255' : ''}\n`).join('');
  const sources = peersOnly ? '    check_unicast_src\n' : '';
  return block && `${sources}    unicast_src_ip ${nodeAddress}\n    unicast_peer {\n${block}    }\n`;
}

/** The files by which a check script puts Keepalived into FAULT, with any value but 0. */
const faultFiles = {
  ended: { path: keepalivedPaths.apiExited, initial: '0 overwrite' },
  lost: { path: keepalivedPaths.apiLost, initial: '1' },
} as const;

/** The blocks that declare and track such files. A host without peers has neither, and keeps the VIP. */
export function faultTracking(unicast: string, names: readonly (keyof typeof faultFiles)[]): { files: string; tracked: string } {
  if (unicast === '') return { files: '', tracked: '' };
  const files = names.map((name) => {
    const { path, initial } = faultFiles[name];
    return `track_file ${name} {\n    file "${path}"\n    weight 0\n    init_file ${initial}\n}\n\n`;
  });
  return { files: files.join(''), tracked: `    track_file {\n${names.map((name) => `        ${name}\n`).join('')}    }\n` };
}

function renderConfig(settings: Settings, peerList: readonly Peer[], node: ComponentNode, revision: string): string {
  if (!node.nic) throw new Error(`no NIC has the node address of ${node.name}: the checks refuse that`);
  const nic = node.nic.name;
  const addresses = peerList.map(({ nodeAddress }) => nodeAddress);
  const unicast = unicastLines(addresses, node, settings.peersOnly === true);
  const tracking = faultTracking(unicast, settings.peersOnly ? ['ended', 'lost'] : ['ended']);
  const addressBlock = (name: string, address: string | undefined): string =>
    address === undefined ? '' : `    ${name} {\n        ${address}/${node.prefix} dev ${nic}\n    }\n`;
  return `global_defs {
    router_id ${node.hostname}
    vrrp_version 3
    script_user root
    enable_script_security
${garpSettings}}

vrrp_script api {
    script "${containerDirectory}/check-api ${revision}"
    interval 1
    timeout 6
    fall 1
    rise 2
    weight 50
    init_fail
}

${tracking.files}vrrp_instance api {
    state BACKUP
    interface ${nic}
    virtual_router_id ${settings.virtualRouterId}
    priority 100
    advert_int 0.2
${unicast}${addressBlock('virtual_ipaddress', settings.address)}${addressBlock('virtual_ipaddress_excluded', settings.additionalVip)}    track_script {
        api
    }
${tracking.tracked}}
`;
}

/** The time limit for releasing the VIP, in seconds. It is longer than renewing one master's certificates takes. */
export const vipReleaseSeconds = 600;

/** Keepalived as a static pod, so the host needs no package for it. Its container image has keepalived, sh, date, sleep and curl. */
export function keepalivedPod(image: string): string {
  return yaml({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: 'keepalived',
      namespace: 'kube-system',
      labels: { component: 'keepalived', tier: 'control-plane' },
    },
    spec: {
      hostNetwork: true,
      priorityClassName: 'system-node-critical',
      containers: [
        {
          name: keepalivedContainer,
          image,
          imagePullPolicy: 'IfNotPresent',
          command: ['keepalived', '--dont-fork', '--log-console', '--use-file', `${containerDirectory}/keepalived.conf`],
          resources: { requests: { cpu: '50m', memory: '32Mi' } },
          securityContext: { capabilities: { add: ['NET_ADMIN', 'NET_RAW', 'NET_BROADCAST'] } },
          volumeMounts: [
            { name: 'config', mountPath: containerDirectory, readOnly: true },
            { name: 'run', mountPath: run },
            { name: 'ca', mountPath: `${layout.kubernetesPki}/ca.crt`, readOnly: true },
            // without an entry for root, `script_user root` fails, and keepalived runs without the health check
            { name: 'users', mountPath: '/etc/passwd', readOnly: true },
          ],
        },
      ],
      volumes: [
        { name: 'config', hostPath: { path: directory, type: 'Directory' } },
        { name: 'run', hostPath: { path: run, type: 'DirectoryOrCreate' } },
        { name: 'ca', hostPath: { path: `${layout.kubernetesPki}/ca.crt`, type: 'File' } },
        { name: 'users', hostPath: { path: '/etc/passwd', type: 'File' } },
      ],
    },
  });
}
