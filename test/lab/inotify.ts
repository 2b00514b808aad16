import { readFile, writeFile } from 'node:fs/promises';

const setting = '/proc/sys/fs/inotify/max_user_instances';
/** The number of nodes that work with the kernel's default; containerd, the kubelet and systemd of more nodes need more. */
const maxNodesAtDefault = 12;
const defaultLimit = 128;
const raisedLimit = 8192;

/**
 * The number of inotify instances that root needs for this many nodes on one kernel; undefined if the present limit is enough.
 */
export const requiredInotifyLimit = (nodes: number, currentLimit: number): number | undefined =>
  nodes > maxNodesAtDefault && currentLimit <= defaultLimit ? raisedLimit : undefined;

/** Raises the limit of inotify instances for this many nodes, or reports that it is too low. All nodes of a lab share it. */
export async function raiseInotifyLimit(nodes: number, report: (line: string) => void): Promise<void> {
  const currentLimit = Number(await readFile(setting, 'utf8'));
  const required = requiredInotifyLimit(nodes, currentLimit);
  if (required === undefined) return;
  try {
    await writeFile(setting, `${required}\n`);
    report(`fs.inotify.max_user_instances is ${required} now: ${currentLimit} are too few for ${nodes} nodes`);
  } catch {
    report(
      `fs.inotify.max_user_instances is ${currentLimit}, too few for ${nodes} nodes, and cannot be changed here: containerd will fail on some`,
    );
  }
}
