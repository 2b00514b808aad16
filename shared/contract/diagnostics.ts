import { z } from 'zod';
import { failures, objectName, podDetails } from '../cluster/diagnostics/failures.ts';
import { containerName, logLimits, logSource } from '../cluster/diagnostics/log-source.ts';
import { call, stream } from './define.ts';
import { question } from './hosts.ts';
import { host, nothing, path } from './scalars.ts';

const questionEvent = z.strictObject({ type: z.literal('question'), question });
const terminalTarget = z.strictObject({ dir: path, node: host.optional() });

/** Calls that find out what is failing in a cluster. They change nothing, and mask the vault's secrets, so it must be unlocked. */
export const diagnostics = {
  /** Polls failing workloads, pods and PVCs, and Warning events, until it is closed. Queries the master `via` first. */
  'diagnostics.failures': stream(
    z.strictObject({ dir: path, via: host }),
    z.discriminatedUnion('type', [questionEvent, z.strictObject({ type: z.literal('failures'), failures })]),
  ),
  'diagnostics.pod': stream(
    z.strictObject({ dir: path, via: host, namespace: objectName, pod: objectName }),
    z.discriminatedUnion('type', [questionEvent, z.strictObject({ type: z.literal('pod'), pod: podDetails })]),
  ),
  /** The containers that have a log on a node. Needs no API server. */
  'logs.containers': stream(
    z.strictObject({ dir: path, node: host }),
    z.discriminatedUnion('type', [
      questionEvent,
      z.strictObject({ type: z.literal('containers'), containers: z.array(containerName) }),
    ]),
  ),
  /** The last lines of a log on a node; with `follow`, new ones until the stream is closed. Needs no API server. */
  'logs.read': stream(
    z.strictObject({ dir: path, node: host, source: logSource, tail: z.int().min(1).max(logLimits.lines), follow: z.boolean() }),
    z.discriminatedUnion('type', [questionEvent, z.strictObject({ type: z.literal('lines'), lines: z.array(z.string()) })]),
  ),
  /** In practice mode: creates or deletes workloads that fail in common ways. */
  'diagnostics.practise': call(z.strictObject({ dir: path, isFailing: z.boolean() }), nothing),
  /** The command that logs in to `node`, or without one the command that points kubectl at the cluster. Contacts no host. */
  'terminal.command': call(
    terminalTarget,
    z.strictObject({
      command: z.string().optional().describe('absent if the workspace has no kubeconfig'),
      canOpen: z.boolean().describe('whether the engine’s machine has a desktop with a terminal'),
    }),
  ),
  /** Opens a terminal on the engine's machine, with that command. */
  'terminal.open': call(terminalTarget, z.strictObject({ opened: z.boolean() })),
};
