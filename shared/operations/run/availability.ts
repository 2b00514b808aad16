import type { Language } from '../../model/language.ts';
import { probeName } from '../../model/probe-names.ts';

/** A request that is repeated during a run, from a node of the cluster. */
export type Probe = {
  readonly id: string;
  readonly address: string;
  readonly port: number;
  /** Defaults to the period of the monitoring. */
  readonly periodMs?: number;
} & (
  | {
      readonly kind: 'api';
      readonly path: string;
      /** Makes the probe apply ConfigMaps under `path` with this name prefix. Without it the request is a GET. */
      readonly writes?: string;
      /** All requests share one HTTP/2 connection, as those of a kubelet do. */
      readonly reusesConnection?: boolean;
      /** The address of the API server that this connection should initially reach, behind a load balancer. */
      readonly servedBy?: string;
    }
  /** Resolves `name`, over TCP. */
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
  /** The nodes that may send the requests, in order of preference. */
  readonly from: readonly string[];
  /** The titles of disruptive steps. When one starts, its host becomes the last choice for sending requests. */
  readonly disruptiveSteps: readonly string[];
}

/** An interval in which no request succeeded, in ms since the epoch. */
export interface Outage {
  readonly from: number;
  readonly to: number;
}

/** The result of one probe. */
export interface Availability {
  readonly probe: string;
  /** Excludes requests that no node could send. */
  readonly sent: number;
  readonly failed: number;
  readonly outages: readonly Outage[];
}

/** `unsent`: no node could send the request, which says nothing about the cluster. */
export type Sample = 'ok' | 'failed' | 'unsent';

/** The number of outages that are kept for a probe; the shortest are dropped. */
export const maxOutages = 100;
/** Gaps shorter than this are normal jitter, in ms. */
const jitterMs = 200;

/** Computes the availability of one probe from its samples, which must be added in order of completion. */
export class AvailabilityTracker {
  #sent = 0;
  #failed = 0;
  #outages: Outage[] = [];
  #lastSuccessAt: number;
  #isFailing = false;

  constructor(
    private readonly probe: string,
    private readonly periodMs: number,
    startedAt: number,
  ) {
    this.#lastSuccessAt = startedAt;
  }

  add(sample: Sample, at: number): void {
    if (sample === 'unsent') {
      if (!this.#isFailing) this.#lastSuccessAt = at;
      return;
    }
    this.#sent++;
    this.#isFailing = sample === 'failed';
    if (this.#isFailing) this.#failed++;
    else {
      this.#outages = this.#outagesUntil(at);
      this.#lastSuccessAt = at;
    }
  }

  result(endedAt: number): Availability {
    const outages = this.#isFailing ? this.#outagesUntil(endedAt) : this.#outages;
    return { probe: this.probe, sent: this.#sent, failed: this.#failed, outages };
  }

  #outagesUntil(to: number): Outage[] {
    const from = this.#lastSuccessAt + this.periodMs;
    if (to - from < jitterMs) return this.#outages;
    const all = [...this.#outages, { from, to }];
    const [shortest] = all.length > maxOutages ? all.toSorted((a, b) => durationMs(a) - durationMs(b)) : [];
    return all.filter((one) => one !== shortest);
  }
}

const durationMs = ({ from, to }: Outage): number => to - from;

/**
 * The duration of the longest outage, in ms.
 * @param during only outages that overlap this interval count, with their full duration
 */
export const longestOutage = ({ outages }: Availability, during: Outage = { from: 0, to: Infinity }): number =>
  Math.max(0, ...outages.filter(({ from, to }) => from < during.to && to > during.from).map(durationMs));

/** One line for each probe. */
export const availabilityLines = (results: readonly Availability[], language: Language): string[] =>
  results.map((result) => {
    const { sent, failed } = result;
    const [name, seconds] = [probeName(result.probe, language), (longestOutage(result) / 1000).toFixed(1)];
    if (sent === 0)
      return {
        en: `${name}: not measured, because no node could send requests`,
        zh: `${name}：未测量，没有节点能够发出请求`,
      }[language];
    return {
      en: `${name}: ${failed} of ${sent} requests failed, longest outage ${seconds} s`,
      zh: `${name}：${sent} 次请求中 ${failed} 次失败，最长中断 ${seconds} 秒`,
    }[language];
  });
