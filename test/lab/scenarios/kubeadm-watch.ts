import { readdir, readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Lab } from '../lab.ts';

/** A running kubeadm process. */
export interface KubeadmProcess {
  readonly node: string;
  readonly pid: number;
  /** `init` or `join`. */
  readonly verb: string;
  readonly from: number;
  readonly to: number;
}

export interface KubeadmWatch {
  /** All processes so far. */
  readonly processes: () => readonly KubeadmProcess[];
  readonly stop: () => Promise<void>;
}

const pauseMs = 100;
/** After this many polls, a process is assumed not to exec kubeadm any more. */
const maxPolls = 10;

/**
 * Watches all nodes for running kubeadm processes (`init` or `join`), ten times a second. This machine sees the processes of all
 * nodes, so the nodes are not involved.
 */
export function watchKubeadm(lab: Lab): KubeadmWatch {
  const processes = new Map<number, KubeadmProcess>();
  /** How often each process was polled. Reading all of them every time would take a fifth of a CPU. */
  let pollCounts = new Map<string, number>();
  const stopping = new AbortController();
  const poll = async () => {
    const now = performance.now();
    const pids = (await readdir('/proc')).filter((name) => /^\d+$/.test(name));
    pollCounts = new Map(pids.map((pid) => [pid, (pollCounts.get(pid) ?? 0) + 1]));
    const candidates = pids.filter((pid) => processes.has(Number(pid)) || (pollCounts.get(pid) ?? 0) <= maxPolls);
    for (const found of await findKubeadmProcesses(lab, candidates)) {
      const before = processes.get(found.pid);
      processes.set(found.pid, { ...found, from: before?.from ?? now, to: now });
    }
  };
  const watching = (async () => {
    while (!stopping.signal.aborted) {
      await poll();
      await sleep(pauseMs, undefined, { signal: stopping.signal }).catch(() => undefined);
    }
  })();
  return {
    processes: () => [...processes.values()],
    stop: async () => {
      stopping.abort();
      await watching;
    },
  };
}

/** Pairs of processes that ran at the same time although only one may: on the same node, or two inits anywhere. */
export function findOverlappingRuns(processes: readonly KubeadmProcess[]): string[] {
  return processes.flatMap((a, i) =>
    processes
      .slice(i + 1)
      .filter((b) => a.from <= b.to && b.from <= a.to)
      .filter((b) => a.node === b.node || (a.verb === 'init' && b.verb === 'init'))
      .map((b) => `kubeadm ${a.verb} (pid ${a.pid}) on ${a.node} and kubeadm ${b.verb} (pid ${b.pid}) on ${b.node}`),
  );
}

async function findKubeadmProcesses(lab: Lab, pids: readonly string[]): Promise<Pick<KubeadmProcess, 'node' | 'pid' | 'verb'>[]> {
  const pollCounts = await Promise.all(pids.map(async (pid) => readKubeadmProcess(lab, pid)));
  const found = pollCounts.filter((one) => one !== undefined);
  // Between fork and exec a child process still looks like its parent.
  const kubeadmPids = new Set(found.map((one) => one.pid));
  return found.filter((one) => !kubeadmPids.has(one.parent));
}

async function readKubeadmProcess(lab: Lab, pid: string) {
  const read = (name: string) => readFile(`/proc/${pid}/${name}`, 'utf8').catch(() => '');
  if ((await read('comm')).trim() !== 'kubeadm') return undefined;
  const [argv, cgroup, stat] = await Promise.all([read('cmdline'), read('cgroup'), read('stat')]);
  const verb = argv.split('\0')[1] ?? '';
  const node = new RegExp(`/${lab.net}/lxc\\.payload\\.([mw]\\d+)`).exec(cgroup)?.[1];
  if (node === undefined || !/^(init|join)$/.test(verb)) return undefined;
  const parent = Number(stat.slice(stat.lastIndexOf(')') + 2).split(' ')[1]);
  return { node, pid: Number(pid), verb, parent };
}
