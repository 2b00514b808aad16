import { layout } from '../../../../shared/model/layout.ts';
import { containerOf, idOf } from '../machine/containers.ts';
import { Refusal } from '../machine/file-tree.ts';
import type { Call, Program } from './program.ts';

/** The exit status of a stopped program, and of a missing one. */
const stopped = 143;
const notFound = 127;

/** Runs a program. */
export async function perform(call: Call): Promise<number> {
  const [name = ''] = call.argv;
  const program = find(call, name);
  if (!program) {
    call.complain(`${name}: No such file or directory\n`);
    return notFound;
  }
  try {
    return await program(call);
  } catch (error) {
    if (call.signal.aborted) return stopped;
    if (error instanceof Refusal) {
      call.complain(`${name}: ${error.message}\n`);
      return 1;
    }
    throw error;
  }
}

function find({ machine, programs }: Call, path: string): Program | undefined {
  const name = path.slice(path.lastIndexOf('/') + 1);
  const container = path.includes('/rootfs/') ? containerOf(machine, name) : undefined;
  if (container && path.includes(`/${idOf(machine, name, container)}/`)) return programs.brought.get(name);
  const isThere = machine.files.at(`${layout.bin}/${name}`)?.type === 'file';
  if (path.startsWith(`${layout.bin}/`)) return isThere ? programs.brought.get(name.replace(/-[\d.]+$/, '')) : undefined;
  return (isThere ? programs.brought.get(name) : undefined) ?? programs.system.get(name);
}

/** Whether a program came from Barque. */
export const hasProgram = (call: Pick<Call, 'machine' | 'programs'>, name: string): boolean =>
  call.programs.system.has(name) || call.machine.files.at(`${layout.bin}/${name}`)?.type === 'file';
