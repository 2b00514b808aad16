import { open } from 'node:fs/promises';

/** The content of a file, or only its size if that is above the limit. A pipe has no size, so it is read until it passes the limit. */
export async function readUpToLimit(
  path: string,
  limit: number,
  signal?: AbortSignal,
): Promise<Buffer | { readonly size: number }> {
  const file = await open(path);
  try {
    const { size } = await file.stat();
    if (size > limit) return { size };
    const content = Buffer.allocUnsafe(limit + 1);
    let filled = 0;
    while (filled <= limit) {
      signal?.throwIfAborted();
      const { bytesRead } = await file.read(content, filled, content.length - filled, null);
      if (bytesRead === 0) return content.subarray(0, filled);
      filled += bytesRead;
    }
    return { size: filled };
  } finally {
    await file.close();
  }
}
