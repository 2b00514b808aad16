import { letHeapGrow } from '../runtime/heap.ts';
import { main } from './main.ts';

/** Handles a closed pipe (`| head`): running work is cancelled as if by a signal, without an error message. */
function onOutputError(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE') throw error;
  process.emit('SIGTERM');
}

/** Runs the command line of this process, and sets its exit code. @param command is prepended to its arguments */
export async function start(...command: readonly string[]): Promise<void> {
  letHeapGrow();
  process.stdout.on('error', onOutputError);
  process.stderr.on('error', onOutputError);
  process.exitCode = await main([...command, ...process.argv.slice(2)], process.env);
}
