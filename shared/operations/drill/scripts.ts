import { quoted } from '../../model/text/shell-words.ts';
import { barqueFiles } from '../../model/layout.ts';

// Facts: ip-xfrm(8), systemd-run(1).

/** Exists from before a fault until it has healed. A boot deletes it, as it ends every fault. */
export const faultDirectory = `${barqueFiles.run}/fault`;
export const healScript = `${faultDirectory}/heal`;
const armed = `${faultDirectory}/armed`;
const unit = 'barque-heal';

/** Shell commands that break something, and those that undo it. Undoing may be repeated, and needs nothing but the kernel. */
export interface Breakage {
  readonly inject: readonly string[];
  readonly undo: readonly string[];
}

/** The kubelet starts it again. */
export const killed = (pids: readonly number[]): Breakage => ({ inject: [`kill -KILL ${pids.join(' ')}`], undo: [] });

/** Unlike a killed process, a frozen one stays away for a known time, and closes no connection: the worse case for its clients. */
export const frozen = (pids: readonly number[]): Breakage => ({
  // a short-lived child may have ended since it was listed
  inject: [`kill -STOP ${pids.join(' ')} || kill -STOP ${pids[0] ?? ''}`],
  undo: [`kill -CONT ${pids.join(' ')}`],
});

/** A host that is really gone does not answer ARP for the VIP. Keepalived notices the missing address when it runs again. */
export const withoutAddress = (address: string): Breakage => ({
  inject: [`ip -o -4 address show to ${address}/32 | while read -r _ nic _ cidr _; do ip address del "$cidr" dev "$nic"; done`],
  // so that it wakes up to the new holder's adverts
  undo: ['sleep 0.5'],
});

/**
 * Drops all IPv4 traffic of a host but SSH, loopback and that with its pods, whose liveness probes would restart them.
 * IPsec policies do that with iproute2 alone, beside any firewall, and the kernel deletes them by itself when their time is over.
 */
export function isolated(sshPorts: readonly number[], podSubnet: string, seconds: number): Breakage {
  const any = 'src 0.0.0.0/0 dst 0.0.0.0/0';
  const allowed = [
    ...sshPorts.flatMap((port) =>
      ['in', 'out'].flatMap((dir) => ['sport', 'dport'].map((end) => `${any} proto tcp ${end} ${port} dir ${dir}`)),
    ),
    `src ${podSubnet} dst 0.0.0.0/0 dir in`,
    `src 0.0.0.0/0 dst ${podSubnet} dir out`,
  ];
  const blocked = ['in', 'out', 'fwd'].map((dir) => `${any} dir ${dir}`);
  // one process each, so that the directions are cut together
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

/** A second later, so that the request is answered first. */
export const rebooted: Breakage = {
  inject: ['systemd-run --quiet --on-active=1 --timer-property=AccuracySec=100ms systemctl reboot'],
  undo: [],
};

/**
 * The script that injects a fault. It arms a timer of systemd first, in the same process, so that nothing is broken without one,
 * whatever happens to Barque or its connection. If any part fails, it undoes the others.
 */
export function injection(parts: readonly Breakage[], seconds: number): string {
  const undo = parts.toReversed().flatMap((part) => part.undo);
  const heal = [`rm -f ${armed}`, ...undo, `systemctl stop ${unit}.timer`, `rm -rf ${faultDirectory}`].join('\n');
  const steps = [
    `printf '%s\\n' "$heal" >${healScript}`,
    `true >${armed}`,
    `systemd-run --quiet --unit=${unit} --on-active=${seconds} --timer-property=AccuracySec=100ms /bin/sh ${healScript}`,
    `systemctl --quiet is-active ${unit}.timer`,
    ...parts.flatMap((part) => part.inject),
    // a host that stood still meanwhile has healed too early
    `[ -e ${armed} ]`,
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
