// A worker that hashes extents of the process's open files. It posts its progress and finally the digest. It reuses one small
// buffer, which stays in the CPU cache; the kernel does the read-ahead.
import { createHash } from 'node:crypto';
import { readSync } from 'node:fs';
import { parentPort } from 'node:worker_threads';

const buffer = Buffer.allocUnsafeSlow(256 * 1024);
/** Progress is posted after this many bytes. */
const progressInterval = 4 * 1024 * 1024;

parentPort.on('message', (extents) => {
  const hash = createHash('sha256');
  let unreported = 0;
  try {
    for (const { fd, from, size } of extents)
      for (let at = 0; at < size;) {
        const bytes = readSync(fd, buffer, 0, Math.min(buffer.length, size - at), from + at);
        // the file has shrunk, so the digest will not match
        if (bytes === 0) break;
        hash.update(bytes === buffer.length ? buffer : buffer.subarray(0, bytes));
        at += bytes;
        unreported += bytes;
        if (unreported < progressInterval) continue;
        parentPort.postMessage({ read: unreported });
        unreported = 0;
      }
    parentPort.postMessage({ read: unreported, digest: `sha256:${hash.digest('hex')}` });
  } catch (error) {
    parentPort.postMessage({ read: unreported, failed: error.code ?? error.message });
  }
});
