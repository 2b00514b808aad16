import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import type { RunEvent } from '../../../../shared/run/event.ts';
import type { LabNode } from '../../lab.ts';
import { type Barque, type BarqueOptions, type Ended, lastWords } from '../barque.ts';
import { succeeded } from '../deploy.ts';
import type { Kubectl } from '../kubectl.ts';
import type { Spec } from '../operator.ts';
import type { Cluster } from '../proofs.ts';
import type { Stage } from '../stage.ts';
import { whileWriting } from '../while-writing.ts';
import { isExactly } from './is-exactly.ts';

/** A change of the masters. */
export interface Change {
  /** The same for every run of this change. */
  readonly title: string;
  /** The masters afterwards, the oldest first. */
  readonly masters: readonly string[];
  readonly start: (options: BarqueOptions) => Barque;
  /** What the operator runs after Barque was killed. */
  readonly resume: () => Barque;
}

/** Decides where Barque is killed. */
const seed = process.env['BARQUE_LAB_SEED'] ?? '1';
const isChange = ({ type }: RunEvent): boolean => type === 'resource-changing';

/** A cluster whose masters change, and what each change has cost its clients. */
export class Membership {
  /** The oldest first. */
  masters: readonly string[] = ['m1'];
  /** Masters that were lost and not reset since: the others still send them Keepalived's adverts. */
  lost: readonly string[] = [];
  readonly #runs = new Map<string, { readonly awayMs: number; readonly changes: number }[]>();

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

  /** The longest silence of each run, by the title of the change. */
  silences(): [string, number[]][] {
    return [...this.#runs].map(([title, runs]) => [title, runs.map(({ awayMs }) => awayMs)]);
  }

  /** Makes a change under a writing client, and looks at the result from outside. In its second run Barque is killed. */
  async change(change: Change): Promise<void> {
    const { stage } = this;
    const earlier = this.#runs.get(change.title) ?? [];
    const [first, second] = earlier;
    const run = () =>
      first !== undefined && second === undefined
        ? this.#killedAndResumed(change, first.changes)
        : succeeded(change.start({}).ended);
    const { awayMs, events } = await whileWriting(stage, this.deployed, change.title, run);
    this.#runs.set(change.title, [...earlier, { awayMs, changes: events.filter(isChange).length }]);
    this.masters = change.masters;
    await isExactly(
      stage,
      this.cluster(),
      this.kubectl,
      this.hosts.filter(({ name }) => this.lost.includes(name)),
    );
  }

  /** @param changes how many resources the first run changed; this one may have a few less */
  async #killedAndResumed(change: Change, changes: number): Promise<Ended> {
    const chance =
      createHash('sha256').update(`${seed} ${this.deployed.topology} ${change.title}`).digest().readUInt16BE() / 2 ** 16;
    let left = Math.floor(chance * changes * 0.9);
    const barque = change.start({
      onEvent: (event) => {
        if (event.type !== 'resource-changing' || left-- !== 0) return;
        barque.kill();
        this.stage.say(`        killed in ${event.step}, at ${event.what} (BARQUE_LAB_SEED=${seed})`);
      },
    });
    const killed = await barque.ended;
    assert.equal(killed.status, null, `it was to be killed: ${lastWords(killed)}`);
    const resumed = await succeeded(change.resume().ended);
    return { ...resumed, seconds: killed.seconds + resumed.seconds, events: [...killed.events, ...resumed.events] };
  }
}
