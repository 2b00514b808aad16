import assert from 'node:assert/strict';
import { describeExit } from '../../lab/scenarios/barque.ts';
import type { Advice } from './advice.ts';
import { type Case, copies, type Copy, finished, listStops, type Stop, type Topology, variantInRound } from './cases.ts';
import type { Failure } from './follow.ts';
import { type Invocation, invocationsOn, situations } from './invocations.ts';
import { conclude, type Ending, runFirst, runSecond, type SecondResult, sync } from './pair.ts';
import { deploySimulatedSite, type SimulatedPairSite } from './simulated-site.ts';
import { Trial } from './trial.ts';
import { writeSiteFiles } from './verdict.ts';
import { runInVirtualTime } from './virtual-time.ts';

/** Takes the site and the operator's memory back to one moment. */
export type State = () => void;

const toCrash = (error: unknown): Failure => ({ kind: 'crash', cause: String(error).split('\n')[0]?.slice(0, 200) ?? '' });

/** Runs the cases of one topology on the simulator. Each state is reached once, and all cases that pass through it continue from there. */
export class Matrix {
  private constructor(
    readonly topology: Topology,
    readonly site: SimulatedPairSite,
    readonly trial: Trial,
  ) {
    this.deployed = this.keep();
  }

  readonly deployed: State;
  readonly #begun = new Map<State, State>();

  static async deploy(topology: Topology, say: (line: string) => void): Promise<Matrix> {
    const site = await deploySimulatedSite(topology, say);
    const trial = new Trial(site);
    await runInVirtualTime(writeSiteFiles(trial));
    return new Matrix(topology, site, trial);
  }

  keep(): State {
    const [rewind, memory] = [this.site.checkpoint(), { ...this.trial.memory }];
    return () => {
      rewind();
      this.trial.memory = { ...memory };
    };
  }

  from<T>(state: State, work: (trial: Trial) => Promise<T>): Promise<T> {
    state();
    return runInVirtualTime(work(this.trial));
  }

  /** Runs the first operation undisturbed. @returns its stops, and a function that reaches the state after one */
  async survey(
    first: Invocation,
    stopsAtEveryStep: boolean,
    healthy = this.deployed,
  ): Promise<{ stops: Stop[]; reach: (stop: Stop) => Promise<State> }> {
    const begun: State =
      this.#begun.get(healthy) ?? (await this.from<State>(healthy, (trial) => trial.begin().then(() => this.keep())));
    this.#begun.set(healthy, begun);
    const ready = await this.from(begun, async (trial) => (await first.before?.(trial), this.keep()));
    const ended = await this.from(ready, (trial) => runFirst(trial, first, finished));
    const afterSuccess = this.keep();
    const reach = (stop: Stop) =>
      stop === finished
        ? Promise.resolve(afterSuccess)
        : this.from(ready, (trial) => runFirst(trial, first, stop).then(() => this.keep()));
    if (situations.includes(first)) return { stops: [finished], reach };
    assert.equal(ended.status, 0, `${first.name} fails on a healthy cluster: ${describeExit(ended)}`);
    const stops = listStops(ended.events, (title) => stopsAtEveryStep || first.stopsAt?.includes(title) === true);
    return { stops: [finished, ...stops], reach };
  }

  /** The cases after one of the first operation's stops: all, or those of a round. */
  listCases(first: Invocation, stop: Stop, round?: { readonly number: number; readonly stops: readonly Stop[] }): Case[] {
    const isInRound = (nth: number, copy: Copy): boolean => {
      const variant = round && variantInRound(nth, round.stops.length, round.number);
      return !variant || (round.stops[variant.stop] === stop && variant.copy === copy);
    };
    const seconds = invocationsOn(this.topology).filter(({ onlyAfter }) => onlyAfter?.includes(first.name) !== false);
    return copies.flatMap((copy) =>
      seconds
        .filter((_, nth) => isInRound(nth, copy))
        .map(({ name }) => ({ topology: this.topology, first: first.name, stop, second: name, copy })),
    );
  }

  /** @returns a function that runs a second operation from the state after the first, and all that follows */
  continueFrom(stopped: State): (second: Invocation, copy: Copy) => Promise<Ending> {
    const inWorkspace =
      (copy: Copy): State =>
      () => (stopped(), void (this.trial.memory.copy = copy));
    const starts = { same: inWorkspace('same'), copy: inWorkspace('copy') };
    const synced = new Map<Copy, State | undefined>();
    /** A refusal changes nothing, so what follows depends only on its advice. */
    const conclusions = new Map<State, Map<string, Failure | undefined>>();
    const concludeOnce = async (state: State, advice: readonly Advice[]) => {
      const known = conclusions.get(state) ?? new Map<string, Failure | undefined>();
      const key = String([...new Set(advice.filter(({ words }) => words[0] !== 'status').map(({ words }) => words.join(' ')))]);
      if (!known.has(key)) conclusions.set(state, known.set(key, await this.from(state, (trial) => conclude(trial, advice))));
      return known.get(key);
    };
    return async (second, copy) => {
      let result: Pick<SecondResult, 'second' | 'codes'> = { second: 'failed', codes: [] };
      try {
        let state = starts[copy];
        let ended = await this.from(state, (trial) => runSecond(trial, second));
        if (ended.needsSync && ended.isUnchanged) {
          if (!synced.has(copy)) synced.set(copy, (await this.from(state, sync)) ? this.keep() : undefined);
          state = synced.get(copy) ?? state;
          if (state !== starts[copy]) ended = await this.from(state, (trial) => runSecond(trial, second));
        }
        result = { second: ended.second, codes: ended.codes };
        const { advice, isUnchanged } = ended;
        return {
          ...result,
          failure: await (isUnchanged ? concludeOnce(state, advice) : runInVirtualTime(conclude(this.trial, advice))),
        };
      } catch (error) {
        this.site.say(error instanceof Error ? (error.stack ?? '') : String(error));
        return { ...result, failure: toCrash(error) };
      }
    };
  }
}
