import { spawnSync } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, it } from 'vitest';
import { describeMounts } from './mounts-contract.ts';
import { describeCleaning } from './cleaning-contract.ts';
import { describeLeaseAndGuard } from './lease-and-guard-contract.ts';
import { describeNode } from './node-contract.ts';
import { shellTransport } from './shell-transport.ts';

// Tests the helper with each shell that may be /bin/sh, on this machine and only in a temporary directory.
// BARQUE_SHELLS names others instead, such as the path of an old bash.
const shells = process.env['BARQUE_SHELLS']?.split(' ') ?? ['dash', 'bash', 'busybox'];

for (const shell of shells) {
  const missing = spawnSync(shell, ['-c', ':'], { argv0: 'sh' }).status !== 0;
  const skipReason = missing ? 'not installed' : process.getuid?.() === 0 ? undefined : 'needs root';
  if (skipReason) describe(`node helper: ${shell}`, () => it.skip(skipReason, () => undefined));
  else {
    const open = async () => {
      const directory = await mkdtemp(join(tmpdir(), 'barque-node-'));
      const transport = shellTransport(shell);
      const other = shellTransport(shell);
      const close = async () => {
        await Promise.all([transport.close(), other.close()]);
        await rm(directory, { recursive: true, force: true });
      };
      return { transport, other, directory, close };
    };
    describeNode(shell, open);
    describeLeaseAndGuard(shell, open);
    describeCleaning(shell, open);
    describeMounts(shell, open);
  }
}
