import type { Language } from '../../model/language.ts';
import { probeName } from '../../model/probe-names.ts';

/** A request that is repeated during a run, from a node of the cluster. */
export type Probe = {
  readonly id: string;
  readonly address: string;
  readonly port: number;
  /** By default that of the monitoring. */
  readonly periodMs?: number;
} & (
  | {
      readonly kind: 'api';
      readonly path: string;
      /** Applies ConfigMaps below `path` whose names begin like this. Without it the request is a GET. */
      readonly writes?: string;
      /** All requests share one HTTP/2 connection, as those of a kubelet do. */
      readonly reusesConnection?: boolean;
      /** The address of the API server that this connection should lead to at first, if a load balancer leads there. */
      readonly servedBy?: string;
    }
  /** Asks for the address of `name`, over TCP. */
  | { readonly kind: 'dns'; readonly name: string }
  /** Expects the status 200. */
  | { readonly kind: 'http'; readonly path: string }
  /** Opens a connection. */
  | { readonly kind: 'tcp' }
);

/** What is measured during a run. */
export interface Monitoring {
  readonly probes: readonly Probe[];
  readonly periodMs: number;
  /** A request without an answer after this time has failed. */
  readonly timeoutMs: number;
  /** The nodes that may send the requests; the first one does. */
  readonly from: readonly string[];
  /** When a step with one of these titles starts, its host becomes the last choice. */
  readonly disturbing: readonly string[];
}

/** A time in which no request succeeded, in ms since the epoch. */
export interface Outage {
  readonly from: number;
  readonly to: number;
}

/** The result of one probe. */
export interface Availability {
  readonly probe: string;
  /** Requests that no node could send are not among them. */
  readonly sent: number;
  readonly failed: number;
  readonly outages: readonly Outage[];
}

/** `unsent`: no node could send it, which says nothing of the cluster. */
export type Sample = 'ok' | 'failed' | 'unsent';

/** The longest outages of a probe that are kept. */
export const mostOutages = 100;
/** Answers are late by less than this in any cluster, in ms. */
const jitterMs = 200;

/** Adds up the samples of one probe, in the order in which they end. */
export class Tally {
  #sent = 0;
  #failed = 0;
  #outages: Outage[] = [];
  #lastGood: number;
  #isFailing = false;

  constructor(
    private readonly probe: string,
    private readonly periodMs: number,
    begun: number,
  ) {
    this.#lastGood = begun;
  }

  add(sample: Sample, at: number): void {
    if (sample === 'unsent') {
      if (!this.#isFailing) this.#lastGood = at;
      return;
    }
    this.#sent++;
    this.#isFailing = sample === 'failed';
    if (this.#isFailing) this.#failed++;
    else {
      this.#outages = this.#until(at);
      this.#lastGood = at;
    }
  }

  result(ended: number): Availability {
    const outages = this.#isFailing ? this.#until(ended) : this.#outages;
    return { probe: this.probe, sent: this.#sent, failed: this.#failed, outages };
  }

  #until(to: number): Outage[] {
    const from = this.#lastGood + this.periodMs;
    if (to - from < jitterMs) return this.#outages;
    const all = [...this.#outages, { from, to }];
    const [shortest] = all.length > mostOutages ? all.toSorted((a, b) => lengthOf(a) - lengthOf(b)) : [];
    return all.filter((one) => one !== shortest);
  }
}

const lengthOf = ({ from, to }: Outage): number => to - from;

/** In ms. @param during only outages that overlap this time count, and those whole */
export const longestOutage = ({ outages }: Availability, during: Outage = { from: 0, to: Infinity }): number =>
  Math.max(0, ...outages.filter(({ from, to }) => from < during.to && to > during.from).map(lengthOf));

/** One line for each probe. */
export const availabilityLines = (results: readonly Availability[], language: Language): string[] =>
  results.map((result) => {
    const { sent, failed } = result;
    const [name, seconds] = [probeName(result.probe, language), (longestOutage(result) / 1000).toFixed(1)];
    if (sent === 0)
      return {
        en: `${name}: not measured, because no node forwards TCP connections over SSH`,
        zh: `${name}：未测量，没有节点允许 SSH TCP 转发`,
      }[language];
    return {
      en: `${name}: ${failed} of ${sent} requests failed, longest outage ${seconds} s`,
      zh: `${name}：${sent} 次请求中 ${failed} 次失败，最长中断 ${seconds} 秒`,
    }[language];
  });
