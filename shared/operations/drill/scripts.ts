import { quoted } from '../../model/text/shell-quoting.ts';
import { isIpv6Family } from '../../model/ipv6.ts';
import { barqueFiles } from '../../model/layout.ts';

// The shell scripts with which a drill (a failover test) injects faults into a host. See: ip-xfrm(8), systemd-run(1).

/** Exists on a host while a fault is active. A reboot ends every fault, and also deletes this directory. */
export const faultDirectory = `${barqueFiles.run}/fault`;
/** The script that reverts the active fault. */
export const revertScript = `${faultDirectory}/heal`;
const armedMarker = `${faultDirectory}/armed`;
const unit = 'barque-heal';

/** Shell commands that break something, and those that undo it. Undoing may be repeated, and needs nothing but the kernel. */
export interface FaultCommands {
  readonly inject: readonly string[];
  readonly undo: readonly string[];
}

/** Kills processes. There is nothing to undo, because the kubelet restarts them. */
export const killProcesses = (pids: readonly number[]): FaultCommands => ({ inject: [`kill -KILL ${pids.join(' ')}`], undo: [] });

/**
 * Freezes processes. Unlike a killed process, a frozen one is down for a known time and closes no connections, which is worse for
 * clients.
 */
export const freezeProcesses = (pids: readonly number[]): FaultCommands => ({
  // a short-lived child may have ended since it was listed
  inject: [`kill -STOP ${pids.join(' ')} || kill -STOP ${pids[0] ?? ''}`],
  undo: [`kill -CONT ${pids.join(' ')}`],
});

/** Removes the VIP, since a failed host would not answer ARP for it. Keepalived notices the missing address when it resumes. */
export const removeAddress = (address: string): FaultCommands => ({
  inject: [`ip -o -4 address show to ${address}/32 | while read -r _ nic _ cidr _; do ip address del "$cidr" dev "$nic"; done`],
  // so that Keepalived resumes with the new holder's VRRP advertisements waiting
  undo: ['sleep 0.5'],
});

/**
 * Drops all traffic of a host, in the IP families of the pod CIDRs, except SSH, loopback and pod traffic (failing liveness probes would restart the pods). IPsec
 * policies need only iproute2, coexist with any firewall, and are deleted by the kernel when they expire.
 */
export function isolateHost(sshPorts: readonly number[], podSubnets: readonly string[], seconds: number): FaultCommands {
  const everything = (family: string) => (isIpv6Family(family) ? '::/0' : '0.0.0.0/0');
  const any = 'src 0.0.0.0/0 dst 0.0.0.0/0';
  const allowed = [
    // TCP by its number, because a minimal host has no /etc/protocols
    ...sshPorts.flatMap((port) =>
      ['in', 'out'].flatMap((dir) => ['sport', 'dport'].map((end) => `${any} proto 6 ${end} ${port} dir ${dir}`)),
    ),
    ...podSubnets.flatMap((pods) => [
      `src ${pods} dst ${everything(pods)} dir in`,
      `src ${everything(pods)} dst ${pods} dir out`,
    ]),
  ];
  const blocked = podSubnets
    .map(everything)
    .flatMap((all) => ['in', 'out', 'fwd'].map((dir) => `src ${all} dst ${all} dir ${dir}`));
  // a single `ip -batch` process, so that all directions are blocked at the same time
  const batch = (lines: readonly string[], options = '') =>
    `printf 'xfrm policy %s\\n' ${lines.map(quoted).join(' ')} | ip ${options}-batch -`;
  return {
    inject: [
      batch([
        ...allowed.map((policy) => `add ${policy} action allow priority 1 limit time-hard ${seconds + 10}`),
        ...blocked.map((policy) => `add ${policy} action block priority 2 limit time-hard ${seconds + 5}`),
      ]),
    ],
    undo: [
      batch(
        [...blocked, ...allowed].map((policy) => `delete ${policy}`),
        '-force ',
      ),
    ],
  };
}

/** Reboots after a second, so that the command returns first. */
export const rebootHost: FaultCommands = {
  inject: ['systemd-run --quiet --on-active=1 --timer-property=AccuracySec=100ms systemctl reboot'],
  undo: [],
};

/**
 * Builds the script that injects a fault. It first arms a systemd timer, in the same process, so that the fault is reverted
 * whatever happens to Barque or its connection. If any part fails, the script undoes the others.
 */
export function buildInjectionScript(parts: readonly FaultCommands[], seconds: number): string {
  const undo = parts.toReversed().flatMap((part) => part.undo);
  const heal = [`rm -f ${armedMarker}`, ...undo, `systemctl stop ${unit}.timer`, `rm -rf ${faultDirectory}`].join('\n');
  const steps = [
    `printf '%s\\n' "$heal" >${revertScript}`,
    `true >${armedMarker}`,
    `systemd-run --quiet --unit=${unit} --on-active=${seconds} --timer-property=AccuracySec=100ms /bin/sh ${revertScript}`,
    `systemctl --quiet is-active ${unit}.timer`,
    ...parts.flatMap((part) => part.inject),
    // if the host stalled meanwhile, the timer has fired too early
    `[ -e ${armedMarker} ]`,
  ];
  return `trap '' HUP PIPE
heal=${quoted(heal)}
mkdir ${faultDirectory} || exit
systemctl reset-failed ${unit}.timer ${unit}.service 2>/dev/null
${steps.map((step) => `{ ${step}; } &&\n`).join('')}exit
sh -c "$heal" 2>/dev/null
exit 1
`;
}
