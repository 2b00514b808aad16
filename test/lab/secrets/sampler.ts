import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { type Marker, findMarkers } from './markers.ts';

/** What another user of this machine could have seen. */
export interface Sampled {
  /** The number of samples. */
  readonly sampleCount: number;
  /** The number of different argument lists, environments and files. */
  readonly distinctCount: number;
  /** Lists where markers were found, such as `cmdline of node`, with the markers' names. */
  find(markers: readonly Marker[]): readonly string[];
}

/**
 * Repeatedly reads the arguments and the environment of every process on this machine, including those of the nodes, and the
 * files whose paths begin with `files`. Everything is kept, so that it can be searched for secrets that are known later.
 */
export function startSampler(files: string, everyMs = 100): { stop: () => Promise<Sampled> } {
  const stopping = new AbortController();
  const sourcesByText = new Map<string, string>();
  let sampleCount = 0;
  const takeSample = async () => {
    sampleCount++;
    const pids = (await readdir('/proc')).filter((name) => /^\d+$/.test(name) && name !== String(process.pid));
    await Promise.all(
      pids.flatMap((pid) =>
        ['cmdline', 'environ'].map(async (what) => {
          const text = await readFile(`/proc/${pid}/${what}`, 'latin1').catch(() => '');
          if (text !== '' && !sourcesByText.has(text)) sourcesByText.set(text, `${what} of ${await readProcessName(pid)}`);
        }),
      ),
    );
    const directory = join(files, '..');
    for (const name of await readdir(directory).catch(() => [])) {
      const path = join(directory, name);
      if (!path.startsWith(files)) continue;
      const text = await readFile(path, 'latin1').catch(() => '');
      if (text !== '' && !sourcesByText.has(text)) sourcesByText.set(text, path);
    }
  };
  const sampling = (async () => {
    while (!stopping.signal.aborted) {
      await takeSample();
      await wait(everyMs, undefined, { signal: stopping.signal }).catch(() => undefined);
    }
  })();
  return {
    stop: async () => {
      stopping.abort();
      await sampling;
      return {
        sampleCount,
        distinctCount: sourcesByText.size,
        find: (markers) =>
          [...sourcesByText].flatMap(([text, where]) => {
            const names = findMarkers(text, markers);
            return names.length === 0 ? [] : [`${where}: ${names.join(', ')}`];
          }),
      };
    },
  };
}

const readProcessName = (pid: string): Promise<string> =>
  readFile(`/proc/${pid}/comm`, 'utf8').then(
    (name) => name.trim(),
    () => pid,
  );
