import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, test } from 'vitest';

test('exits without an error when stdout is closed early (`| head`)', async () => {
  const program = join(import.meta.dirname, 'barque.ts');
  const child = spawn(process.execPath, ['--import', 'tsx', program, '--help'], { stdio: ['ignore', 'pipe', 'pipe'] });
  // closed before anything is written
  child.stdout.destroy();
  let err = '';
  child.stderr.on('data', (chunk: Buffer) => (err += chunk.toString()));
  await once(child, 'close');
  expect({ code: child.exitCode, err }).toEqual({ code: 0, err: '' });
});
