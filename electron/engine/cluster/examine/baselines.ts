import type { ClusterRecord } from '../../../../shared/cluster/record.ts';
import type { Site, SiteNode } from '../../../../shared/cluster/site.ts';
import { type Baseline, largestCopy, settled, snapshotOf } from '../../../../shared/health/baseline.ts';
import { trackedOn } from '../../../../shared/health/tracked.ts';
import { ProblemError } from '../../../../shared/problems/problem.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { put, read } from '../../node/verbs.ts';
import { sha256 } from '../../resources/documents.ts';
import { concurrently } from '../../util/concurrently.ts';
import { trackedAsks, trackedIn } from './tracked-files.ts';
import { barqueFiles } from '../../../../shared/model/layout.ts';

/** How long a node may take to store its baseline after a run, in ms. A cancel does not end that. */
const patience = 15_000;

/**
 * Keeps the nodes' baselines in step with a run, whichever files its steps or kubeadm write. A node that cannot store one, for
 * example on a full disk, fails no run: the health check then reports that it has none, or shows the run's files as edits.
 */
export class Baselines {
  readonly #site: Site;
  readonly #fleet: Pick<Fleet, 'nodes'>;
  /** The files of each node at the start of the run. */
  readonly #atStart = new Map<string, Baseline['pending']>();

  constructor(site: Site, fleet: Pick<Fleet, 'nodes'>) {
    this.#site = site;
    this.#fleet = fleet;
  }

  /** Before the first step. @param changing the hosts that have steps; the others only get a baseline if they lack one */
  async begin(record: ClusterRecord, changing: ReadonlySet<string>, signal: AbortSignal): Promise<void> {
    const members = this.#site.nodes.filter(({ identity }) => identity !== undefined && record.stage === 'standing');
    await this.#each(members, (node) => this.#store(node, record, { isStart: changing.has(node.name) }, signal));
  }

  /** After the last step, also of a run that failed. @param record as the run leaves it */
  async end(record: ClusterRecord | undefined): Promise<void> {
    if (record?.stage !== 'standing') return;
    const joined = new Set(record.nodes.flatMap((node) => (node.joined ? [node.name] : [])));
    const nodes = this.#site.nodes.filter(
      ({ name, identity }) => joined.has(name) && (this.#atStart.has(name) || identity === undefined),
    );
    await this.#each(nodes, (node) => {
      const signal = AbortSignal.timeout(patience * (this.#fleet.nodes.get(node.name)?.pace.factor ?? 1));
      // all files of a node that has just joined are this run's
      return this.#store(node, record, { pending: this.#atStart.get(node.name) ?? {} }, signal).catch((error: unknown) => {
        if (!signal.aborted) throw error;
      });
    });
  }

  async #each(nodes: readonly SiteNode[], work: (node: SiteNode) => Promise<void>): Promise<void> {
    await concurrently(nodes, 64, work).catch((error: unknown) => {
      if (!(error instanceof ProblemError)) throw error;
    });
  }

  async #store(
    node: SiteNode,
    record: ClusterRecord,
    { isStart = false, pending }: { readonly isStart?: boolean } & Pick<Baseline, 'pending'>,
    signal: AbortSignal,
  ): Promise<void> {
    const host = this.#fleet.nodes.get(node.name);
    if (host === undefined) return;
    const tracked = trackedOn(record, node, isStart ? [this.#site.spec] : []).files;
    const [mark, ...answers] = await host.ask([read(barqueFiles.mark, 100), ...trackedAsks(tracked)], signal);
    // a host that was cleaned or reinstalled must get no trace of the cluster
    if (mark?.toString('utf8').trim() !== this.#site.cluster) return;
    const { baseline, files } = trackedIn(tracked, answers);
    if (baseline !== undefined && baseline.pending === undefined && !isStart && pending === undefined) return;
    if (isStart) this.#atStart.set(node.name, snapshotOf(files));
    const next = settled({ schema: 'barque-baseline/v1', files: {}, ...baseline, ...(pending && { pending }) }, tracked, files);
    const fresh = Object.entries(next.files).filter(
      ([path, { digest, text }]) => digest && text === undefined && files.get(path)?.digest === digest,
    );
    const contents = await host.ask(
      fresh.map(([path]) => read(path, largestCopy)),
      signal,
    );
    for (const [at, [path, entry]] of fresh.entries()) {
      const text = contents[at]?.toString('utf8');
      if (text !== undefined && sha256(text) === entry.digest) next.files[path] = { ...entry, text };
    }
    const stored: Baseline = { ...next, ...(isStart && { pending: snapshotOf(files) }) };
    // as a secret it is synced to the disk, and no earlier one is kept
    await host.ask([put(barqueFiles.baseline, 0o600, Buffer.from(`${JSON.stringify(stored)}\n`), 'secret')], signal);
  }
}
