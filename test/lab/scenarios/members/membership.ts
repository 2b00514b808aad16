import type { LabNode } from '../../lab.ts';
import type { BarqueResult } from '../barque.ts';
import { expectSuccess } from '../deploy.ts';
import { killAndResume, type Resumable } from '../killed-and-resumed.ts';
import type { Kubectl } from '../kubectl.ts';
import type { Spec } from '../operator.ts';
import type { Cluster } from '../verify-cluster.ts';
import type { Stage } from '../stage.ts';
import { whileWriting } from '../while-writing.ts';
import { checkMembership } from './check-membership.ts';

/** A change of the masters. Its title is the same for every run. */
export interface Change extends Resumable {
  /** The masters afterwards, the oldest first. */
  readonly masters: readonly string[];
}

/** A cluster whose masters change, with the downtime of each change. */
export class Membership {
  /** The oldest first. */
  masters: readonly string[] = ['m1'];
  /** Masters that were lost and not reset since: the others still send them Keepalived's adverts. */
  lost: readonly string[] = [];
  readonly #runs = new Map<string, (BarqueResult & { readonly awayMs: number })[]>();

  constructor(
    readonly stage: Stage,
    private readonly deployed: Cluster,
    readonly hosts: readonly LabNode[],
    readonly kubectl: Kubectl,
    private readonly specOf: (nodes: LabNode[]) => Spec,
  ) {}

  cluster(masters = this.masters): Cluster & { readonly nodes: LabNode[] } {
    return { ...this.deployed, nodes: this.hosts.filter(({ name, role }) => role === 'worker' || masters.includes(name)) };
  }

  /** The hosts that could become masters. */
  spare(): string[] {
    return this.hosts.filter(({ name, role }) => role === 'master' && !this.masters.includes(name)).map(({ name }) => name);
  }

  writeSpec(masters: readonly string[]): Promise<void> {
    return this.deployed.operator.writeSpec(this.specOf(this.cluster(masters).nodes));
  }

  /** The longest downtime of each run, by the title of the change. */
  downtimes(): [string, number[]][] {
    return [...this.#runs].map(([title, runs]) => [title, runs.map(({ awayMs }) => awayMs)]);
  }

  /** Makes a change while a client writes, and verifies the result without Barque. The second run of a change is killed and resumed. */
  async change(change: Change): Promise<void> {
    const { stage } = this;
    const previousRuns = this.#runs.get(change.title) ?? [];
    const [first, second] = previousRuns;
    const run = () =>
      first !== undefined && second === undefined
        ? killAndResume(stage, { ...change, title: `${this.deployed.topology} ${change.title}` }, first)
        : expectSuccess(change.start({}).ended);
    this.#runs.set(change.title, [...previousRuns, await whileWriting(stage, this.deployed, change.title, run)]);
    this.masters = change.masters;
    await checkMembership(
      stage,
      this.cluster(),
      this.kubectl,
      this.hosts.filter(({ name }) => this.lost.includes(name)),
    );
  }
}
