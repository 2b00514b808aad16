// Requests URLs every 100 ms, each on a new connection. Usage: page-client.ts URL...
// When stdin closes, prints one line of JSON with the counts for each URL.
import { setTimeout as sleep } from 'node:timers/promises';
import type { PageStats } from './neighbours.ts';

const pages = process.argv.slice(2).map((url): PageStats => ({ url, asked: 0, failed: [] }));
const periodMs = 100;

async function request({ url }: PageStats): Promise<string | undefined> {
  try {
    const { status } = await fetch(url, { headers: { connection: 'close' }, signal: AbortSignal.timeout(3000) });
    // a registry wants a login
    return status < 500 ? undefined : `status ${status}`;
  } catch (error) {
    const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error;
    return String(cause);
  }
}

const ended = new AbortController();
process.stdin.resume().once('end', () => ended.abort());
const open = new Set<Promise<void>>();
while (!ended.signal.aborted) {
  for (const page of pages) {
    const at = Date.now();
    page.asked++;
    const pending = request(page).then((failure) => {
      if (failure !== undefined) page.failed.push({ at, why: failure });
      open.delete(pending);
    });
    open.add(pending);
  }
  await sleep(periodMs);
}
await Promise.all(open);
for (const page of pages) process.stdout.write(`${JSON.stringify(page)}\n`);
