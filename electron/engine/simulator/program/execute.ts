import { layout } from '../../../../shared/model/layout.ts';
import { findContainer, computeContainerId } from '../machine/containers.ts';
import { FileSystemError } from '../machine/file-tree.ts';
import type { Call, Program } from './program.ts';

/** The exit statuses for SIGTERM and for "command not found". */
const terminatedStatus = 143;
const notFoundStatus = 127;

/** Runs a simulated program on a simulated host, and returns its exit status. */
export async function execute(call: Call): Promise<number> {
  const [name = ''] = call.argv;
  const program = findProgram(call, name);
  if (!program) {
    call.printError(`${name}: No such file or directory\n`);
    return notFoundStatus;
  }
  try {
    return await program(call);
  } catch (error) {
    if (call.signal.aborted) return terminatedStatus;
    if (error instanceof FileSystemError) {
      call.printError(`${name}: ${error.message}\n`);
      return 1;
    }
    throw error;
  }
}

function findProgram({ machine, programs }: Call, path: string): Program | undefined {
  const name = path.slice(path.lastIndexOf('/') + 1);
  const container = path.includes('/rootfs/') ? findContainer(machine, name) : undefined;
  if (container && path.includes(`/${computeContainerId(machine, name, container)}/`)) return programs.installed.get(name);
  const isInstalled = machine.files.at(`${layout.bin}/${name}`)?.type === 'file';
  if (path.startsWith(`${layout.bin}/`)) return isInstalled ? programs.installed.get(name.replace(/-[\d.]+$/, '')) : undefined;
  return (isInstalled ? programs.installed.get(name) : undefined) ?? programs.system.get(name);
}

/** Whether a host has a program, from its system or installed by Barque. */
export const hasProgram = (call: Pick<Call, 'machine' | 'programs'>, name: string): boolean =>
  call.programs.system.has(name) || call.machine.files.at(`${layout.bin}/${name}`)?.type === 'file';
