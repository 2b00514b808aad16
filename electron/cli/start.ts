import { letHeapGrow } from '../runtime/heap.ts';
import { main } from './main.ts';

/** The reader of the output is gone (`| head`): running work is cancelled as by a signal, without an error message. */
function readerGone(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE') throw error;
  process.emit('SIGTERM');
}

/** Runs the command line of this process, and sets its exit code. @param command words before its arguments */
export async function start(...command: readonly string[]): Promise<void> {
  letHeapGrow();
  process.stdout.on('error', readerGone);
  process.stderr.on('error', readerGone);
  process.exitCode = await main([...command, ...process.argv.slice(2)], process.env);
}
