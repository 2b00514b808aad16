import { load } from 'js-yaml';
import { z } from 'zod';
import { differ, generationOf, nextGeneration, type Replica } from '../../../shared/cluster/generation.ts';
import { type ClusterRecord, clusterRecord, type Generation, generation } from '../../../shared/cluster/record.ts';
import { type Problem, ProblemError } from '../../../shared/problems/problem.ts';
import { clusterSpec, type ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { jsonIn } from '../../../shared/model/text/json.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';
import type { Fleet } from '../hosts/fleet.ts';
import { put, read } from '../node/verbs.ts';
import { saveRecord, recordText } from '../workspace/record.ts';
import type { Workspace } from '../workspace/workspace.ts';

/** In bytes: the record of thousands of nodes. */
const LARGEST = 16 * 1024 * 1024;

/** A replica with its whole record; that is undefined if it has a newer format. */
export interface ReadReplica extends Replica {
  readonly record: () => ClusterRecord | undefined;
}

/** Later formats keep this part, so that this release sees that it is behind. */
const stamped = z.object({ generations: z.array(generation).min(1) });

/**
 * Reads the replicas on those of these hosts that were reached and have the cluster's mark, in one round trip each.
 * @param uid undefined for any cluster
 */
export async function readReplicas(
  uid: string | undefined,
  masters: readonly string[],
  { nodes }: Pick<Fleet, 'nodes'>,
  signal: AbortSignal,
): Promise<ReadReplica[]> {
  const asks = [read(barqueFiles.mark, 100), read(barqueFiles.record, LARGEST), read(barqueFiles.applied, LARGEST)] as const;
  // the masters mostly have the same text, and a large spec takes time to parse
  const specs = new Map<string, ClusterSpec | undefined>();
  const specOf = (text: string): ClusterSpec | undefined => {
    if (!specs.has(text)) specs.set(text, clusterSpec.safeParse(yamlIn(text)).data);
    return specs.get(text);
  };
  const found = masters.map(async (host): Promise<ReadReplica[]> => {
    const [mark, record, applied] = (await nodes.get(host)?.ask(asks, signal)) ?? [];
    if (mark === undefined || (uid !== undefined && mark.toString('utf8').trim() !== uid)) return [];
    const json = record && jsonIn(record.toString('utf8'));
    return [
      {
        host,
        generation: record && (stamped.safeParse(json).data?.generations.at(-1) ?? 'unreadable'),
        applied: applied && specOf(applied.toString('utf8')),
        record: () => clusterRecord.safeParse(json).data,
      },
    ];
  });
  return (await Promise.all(found)).flat();
}

function yamlIn(text: string): unknown {
  try {
    return load(text);
  } catch {
    return undefined;
  }
}

/** The replica with the highest generation; undefined if none has one. */
export function newestIn(replicas: readonly ReadReplica[]): ReadReplica | undefined {
  const numberOf = ({ generation: held }: Replica): number => (typeof held === 'object' ? held.number : 0);
  return replicas.filter((replica) => numberOf(replica) > 0).sort((a, b) => numberOf(b) - numberOf(a))[0];
}

export const mastersIn = ({ nodes }: ClusterRecord): string[] => nodes.filter(({ master }) => master).map(({ name }) => name);

/** Stores the record during one run: in the workspace first, then on the masters. */
export class RecordStore {
  #current: ClusterRecord | undefined;

  constructor(
    private readonly workspace: Workspace,
    private readonly fleet: Pick<Fleet, 'nodes'>,
    private readonly author: Omit<Generation, 'number'>,
    found: ClusterRecord | undefined,
  ) {
    this.#current = found;
  }

  get current(): ClusterRecord | undefined {
    return this.#current;
  }

  /** Stores a record in the workspace; as a new generation, if other copies must know of the change. */
  async keep(record: ClusterRecord): Promise<void> {
    const generations = this.#current?.generations;
    const next = differ(this.#current, record)
      ? nextGeneration(record, generations ?? [], this.author)
      : { ...record, ...(generations && { generations }) };
    await saveRecord(this.workspace.dir, next);
    this.#current = next;
  }

  /**
   * Sends the record to the masters that are behind. The caller holds their leases.
   * @returns the problems of the masters, unless most of them have it now: one full disk must not prevent that master's removal
   */
  async replicate(signal: AbortSignal): Promise<Problem[]> {
    const record = this.#current;
    const own = generationOf(record);
    if (record === undefined || own === undefined) return [];
    const content = Buffer.from(recordText(record));
    const isBehind = ({ generation: held }: Replica): boolean =>
      typeof held !== 'object' || held.number !== own.number || held.run !== own.run;
    const results = await Promise.all(
      mastersIn(record).map(async (host): Promise<readonly Problem[] | undefined> => {
        try {
          const [replica] = await readReplicas(this.workspace.cluster.uid, [host], this.fleet, signal);
          // `secret` is synced to the disk, and leaves no copy
          if (replica && isBehind(replica))
            await this.fleet.nodes.get(host)?.ask([put(barqueFiles.record, 0o600, content, 'secret')], signal);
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
}
