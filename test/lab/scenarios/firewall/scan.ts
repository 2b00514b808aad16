import { randomUUID } from 'node:crypto';
import { inLab, type LabNode, onNode } from '../../lab.ts';
import type { Stage } from '../stage.ts';

/** A port with a listener on every node, which the cluster does not use and the firewall must block. */
export const strayPort = 9999;
const stray = `systemd-run --quiet --unit stray socat TCP-LISTEN:${strayPort},fork,reuseaddr PIPE
systemd-run --quiet --unit stray-udp socat -u UDP-RECV:${strayPort} OPEN:/run/stray,creat,append
until [ -e /run/stray ]; do sleep 0.1; done`;

export const listenOnStray = async ({ lab }: Pick<Stage, 'lab'>, nodes: readonly LabNode[]): Promise<void> => {
  await Promise.all(nodes.map(({ name }) => onNode(lab, name, stray)));
};

/** Prints which ports of an address can be reached from here. The first argument is the address. */
const probe = `address=$1; shift
for port in "$@"; do { timeout 1 bash --norc -c ': 3<>"/dev/tcp/$0/$1"' "$address" "$port" 2>/dev/null && echo "$port"; } & done; wait`;

/** Each TCP port on which a node listens for others, tried from the operator's machine, or from another node. */
export async function openPorts({ lab }: Pick<Stage, 'lab'>, node: LabNode, from?: LabNode): Promise<number[]> {
  const listening = await onNode(
    lab,
    node.name,
    'ss -Htln | awk \'$4 !~ /^127\\.|^\\[::1\\]/ { sub(/.*:/, "", $4); print $4 }\' | sort -u',
  );
  const args = [node.addresses[0] ?? '', ...listening.trim().split('\n')];
  const found =
    from === undefined
      ? await inLab(lab, ['bash', '--norc', '-c', probe, 'probe', ...args])
      : await onNode(lab, from.name, `bash -c '${probe.replaceAll("'", "'\\''")}' probe ${args.join(' ')}`);
  return found
    .trim()
    .split('\n')
    .filter((line) => line !== '')
    .map(Number)
    .sort((a, b) => a - b);
}

/** Whether UDP reaches the stray port of a node, from the operator's machine or from another node. */
export async function receivesStrayDatagrams({ lab }: Pick<Stage, 'lab'>, node: LabNode, sender?: LabNode): Promise<boolean> {
  const token = randomUUID();
  const send = `echo ${token} >/dev/udp/${node.addresses[0] ?? ''}/${strayPort}`;
  await inLab(lab, ['bash', '--norc', '-c', send]);
  if (sender) await onNode(lab, sender.name, send);
  return (await onNode(lab, node.name, 'cat /run/stray')).includes(token);
}
