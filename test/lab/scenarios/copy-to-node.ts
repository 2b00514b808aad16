import { inLab, sshArgv, type LabNode } from '../lab.ts';
import type { Stage } from './stage.ts';

/** Copies the files of a directory of this machine into a new one on a node. Symbolic links become what they point to. */
export async function copyDirectoryToNode({ lab, signal }: Stage, directory: string, node: LabNode, to: string): Promise<void> {
  const pipeTar = 'from=$1; shift; set -o pipefail; tar --create --dereference --directory "$from" . | "$@"';
  const unpack = [...sshArgv(lab, node), `mkdir ${to} && tar --extract --directory ${to}`];
  await inLab(lab, ['bash', '--norc', '-c', pipeTar, 'carry', directory, ...unpack], { signal });
}
