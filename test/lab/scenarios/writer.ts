import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { join } from 'node:path';
import { z } from 'zod';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import { measureOutage, type Outage, probe } from '../../bench/probe.ts';
import { argvInLab, type Lab } from '../lab.ts';

/** The time between two writes, in milliseconds. */
export const writePeriodMs = 100;

const written = probe.extend({ name: z.string() });
/** A completed write, and the name of its object. */
export type Written = z.infer<typeof written>;

/** A client outside of the cluster that writes through the endpoint all the time. */
export interface Writer {
  readonly writes: readonly Written[];
  /** The longest time without a successful write, after the first one. */
  readonly longestOutage: () => Outage;
  /** The reasons of failed writes, each with its number. */
  readonly reasons: () => string[];
  readonly stop: () => Promise<void>;
}

/** Whether each write gets a new connection, or one is kept while it works. */
type Connections = 'new' | 'reused';

/** Starts a client that writes every 100 ms. */
export const startWriter = (lab: Lab, kubeconfig: string, namespace: string): Writer =>
  spawnWriter(lab, kubeconfig, namespace, ['new'])('new');

/**
 * Starts a client that writes every 100 ms, alternating between new connections and a reused one. Returns a writer for each.
 * @param from a command prefix that enters a node's network namespace
 */
export function startWriters(
  lab: Lab,
  kubeconfig: string,
  namespace: string,
  from: readonly string[] = [],
  connections: readonly Connections[] = ['new', 'reused'],
): Readonly<Record<Connections, Writer>> {
  const writer = spawnWriter(lab, kubeconfig, namespace, connections, from);
  return { new: writer('new'), reused: writer('reused') };
}

function spawnWriter(
  lab: Lab,
  kubeconfig: string,
  namespace: string,
  connections: readonly Connections[],
  from: readonly string[] = [],
): (kind: Connections) => Writer {
  const script = join(import.meta.dirname, 'write-client.ts');
  // a client that has to wait for a CPU would count that as downtime
  const [file, ...args] = argvInLab(lab, [
    ...from,
    'nice',
    '-n',
    '-15',
    process.execPath,
    '--import',
    'tsx',
    script,
    kubeconfig,
    namespace,
    ...connections,
  ]);
  const child = spawn(file, args, { stdio: ['pipe', 'pipe', 'inherit'] });
  const closed = new Promise((resolve) => child.once('close', resolve));
  const all: Readonly<Record<Connections, Written[]>> = { new: [], reused: [] };
  createInterface({ input: child.stdout }).on('line', (line) => {
    const write = written.parse(JSON.parse(line));
    all[write.name.startsWith('new') ? 'new' : 'reused'].push(write);
  });
  return (kind) => {
    const writes = all[kind];
    return {
      writes,
      longestOutage: () => measureOutage(writes, 'write', writes[0]?.sent ?? 0, writes.at(-1)?.sent ?? 0),
      reasons: () => {
        const counts = new Map<string, number>();
        for (const { ok, why: reason } of writes) if (!ok) counts.set(reason, (counts.get(reason) ?? 0) + 1);
        return [...counts].map(([reason, times]) => `${times} x ${reason}`);
      },
      stop: async () => {
        child.stdin.end();
        await closed;
      },
    };
  };
}

/** The longest time without a successful write, the last event of the run before it, and the errors. */
export function describeDowntime(writer: Writer, events: readonly RunEvent[]): string {
  const { awayMs: downtimeMs, since, failed, sent } = writer.longestOutage();
  const reason = failed === 0 ? '' : `: ${writer.reasons().join(', ')}`;
  const before = events.findLast(({ at, type }) => at <= since && type !== 'step-progress' && type !== 'step-output');
  const after = before === undefined ? '' : `, ${((since - before.at) / 1000).toFixed(1)} s after ${JSON.stringify(before)}`;
  return `away ${downtimeMs.toFixed(0)} ms at most${after}; ${failed} of ${sent} writes failed${reason}`;
}
