import { isDeepStrictEqual } from 'node:util';
import { load } from 'js-yaml';
import { z } from 'zod';
import { type AdoptedOperations, adoptedOperations, type AnyRecord } from '../../../shared/adopt/stored.ts';
import { generationOf, type Replica } from '../../../shared/cluster/generation.ts';
import { type ClusterRecord, clusterRecord, generation, recordedOperations } from '../../../shared/cluster/record.ts';
import { type Problem, ProblemError } from '../../../shared/problems/problem.ts';
import { clusterSpec, type ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { tryParseJson } from '../../../shared/model/text/json.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';
import type { Fleet } from '../hosts/fleet.ts';
import type { Node } from '../node/node.ts';
import { put, read } from '../node/verbs.ts';
import { recordText } from '../workspace/record.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { isControlPlane } from '../../../shared/spec/roles.ts';

/** Large enough for the record of thousands of nodes. */
const MAX_FILE_BYTES = 16 * 1024 * 1024;

/**
 * A master's replica of the cluster record (node identities, last applied spec, deployment stage). `record` returns undefined if
 * the replica has a newer format.
 */
export interface LoadedReplica extends Replica {
  readonly record: () => ClusterRecord | undefined;
}

/** Later record formats keep this field, so that this release can still detect that the workspace's record is stale. */
const withGenerations = z.object({ generations: z.array(generation).min(1) });
const withUnfinishedRuns = z.object({ operations: recordedOperations });

/**
 * Reads the record replicas on the reachable masters that have the cluster's marker, in one round trip each.
 * @param uid the cluster's uid, which the marker file must contain; undefined for any cluster
 */
export async function readReplicas(
  uid: string | undefined,
  masters: readonly string[],
  { nodes }: Pick<Fleet, 'nodes'>,
  signal: AbortSignal,
): Promise<LoadedReplica[]> {
  const requests = [
    read(barqueFiles.clusterMarker, 100),
    read(barqueFiles.record, MAX_FILE_BYTES),
    read(barqueFiles.applied, MAX_FILE_BYTES),
  ] as const;
  // cached: the masters mostly have the same text, and a large spec is slow to parse
  const specs = new Map<string, ClusterSpec | undefined>();
  const parseSpec = (text: string): ClusterSpec | undefined => {
    if (!specs.has(text)) specs.set(text, clusterSpec.safeParse(tryParseYaml(text)).data);
    return specs.get(text);
  };
  const found = masters.map(async (host): Promise<LoadedReplica[]> => {
    const [clusterMarker, record, applied] = (await nodes.get(host)?.request(requests, signal)) ?? [];
    if (clusterMarker === undefined || (uid !== undefined && clusterMarker.toString('utf8').trim() !== uid)) return [];
    const json = record && tryParseJson(record.toString('utf8'));
    return [
      {
        host,
        generation: record && (withGenerations.safeParse(json).data?.generations.at(-1) ?? 'unreadable'),
        applied: applied && parseSpec(applied.toString('utf8')),
        operations: withUnfinishedRuns.safeParse(json).data?.operations,
        record: () => clusterRecord.safeParse(json).data,
      },
    ];
  });
  return (await Promise.all(found)).flat();
}

function tryParseYaml(text: string): unknown {
  try {
    return load(text);
  } catch {
    return undefined;
  }
}

/** The replica with the highest generation; undefined if none has one. */
export function findNewestReplica(replicas: readonly LoadedReplica[]): LoadedReplica | undefined {
  const numberOf = ({ generation: replicaGeneration }: Replica): number =>
    typeof replicaGeneration === 'object' ? replicaGeneration.number : 0;
  return replicas.filter((replica) => numberOf(replica) > 0).sort((a, b) => numberOf(b) - numberOf(a))[0];
}

/** The hosts that hold the record's replicas: the masters and the etcd hosts. */
export const listReplicaHosts = (record: AnyRecord): string[] =>
  ('spec' in record
    ? record.nodes.filter(isControlPlane)
    : record.hosts.filter(({ roles }) => roles.some((role) => role !== 'worker'))
  ).map(({ name }) => name);

/** An adopted cluster's replica: only the unfinished runs, because the rest of its record is the login or can be discovered. */
const runListFile = `${barqueFiles.state}/operations.json`;

/** Reads the replicas of any record from those of these hosts that hold one. An adopted host has no marker, so its list names the CA. */
export async function readReplicasOf(
  { cluster }: Workspace,
  record: AnyRecord,
  { nodes }: Pick<Fleet, 'nodes'>,
  signal: AbortSignal,
): Promise<Replica[]> {
  const masters = listReplicaHosts(record);
  if ('spec' in record) return readReplicas(cluster.uid, masters, { nodes }, signal);
  const found = [...nodes]
    .filter(([host]) => masters.includes(host))
    .map(async ([host, node]): Promise<Replica> => {
      const [text] = await node.request([read(runListFile, MAX_FILE_BYTES)], signal);
      const { data: list } = adoptedOperations.safeParse(tryParseJson(text?.toString('utf8') ?? ''));
      return { host, operations: list && list.authority === record.authority ? recordedOperations.parse(list) : undefined };
    });
  return Promise.all(found);
}

/** What the masters get of a record; undefined while there is nothing that other copies of the workspace must know. */
function toReplica(record: AnyRecord): (Pick<Replica, 'generation'> & { path: string; text: string }) | undefined {
  if ('spec' in record)
    return record.generations && { path: barqueFiles.record, text: recordText(record), generation: generationOf(record) };
  const { operations, authority = '' } = record;
  const list: AdoptedOperations | undefined = operations && { ...operations, schema: 'barque-adopted-operations/v2', authority };
  return list && { path: runListFile, text: JSON.stringify(list) };
}

/**
 * Sends a record to those of these hosts whose replica is behind. The caller holds their leases.
 * @returns the masters' problems, or none if a majority now has the record: one full disk must not prevent that master's removal
 */
export async function replicate(
  workspace: Workspace,
  record: AnyRecord,
  nodes: Iterable<Node>,
  signal: AbortSignal,
): Promise<Problem[]> {
  const latest = toReplica(record);
  if (latest === undefined) return [];
  // writing it as a `secret` syncs the file to disk and keeps no backup copy
  const write = put(latest.path, 0o600, Buffer.from(latest.text), 'secret');
  const masters = listReplicaHosts(record);
  const results = await Promise.all(
    [...nodes]
      .filter(({ host }) => masters.includes(host))
      .map(async (node): Promise<readonly Problem[] | undefined> => {
        try {
          const [replica] = await readReplicasOf(workspace, record, { nodes: new Map([[node.host, node]]) }, signal);
          if (replica && !isDeepStrictEqual([replica.generation, replica.operations], [latest.generation, record.operations]))
            await node.request([write], signal);
          return replica && [];
        } catch (error) {
          if (error instanceof ProblemError) return error.problems;
          throw error;
        }
      }),
  );
  const tried = results.filter((result) => result !== undefined);
  return tried.filter(({ length }) => length === 0).length > tried.length / 2 ? [] : tried.flat();
}
