import type { Words } from '../../model/language.ts';
import type { Problem } from '../../problems/problem.ts';
import type { FieldWords } from '../component.ts';

/** How a check or a test is made and what it expects, for the report. */
export type Method = Readonly<Record<keyof Words, readonly [steps: string, expected: string]>>;

/** What an endpoint host does now. */
export interface Forwarding {
  readonly state: 'running' | 'stopped' | 'unknown';
  /** The names of the masters that it forwards to. */
  readonly pool: readonly string[];
}

/**
 * Declares the hosts of an endpoint that are no nodes: they hold its VIP and forward to the masters. Their preflight check is listed
 * in preflight/all.ts, and their steps in operations/planner/endpoint-hosts.ts.
 */
export interface ExtraHosts {
  /** The most that a spec may list. */
  readonly max: number;
  /** The program that is installed on each. */
  readonly program: string;
  /** The systemd units whose logs a support bundle has. */
  readonly units: readonly string[];
  /** What is looked up on each besides the usual facts. The command changes nothing. */
  readonly probe: { readonly programs: readonly string[]; readonly command: readonly [string, ...string[]] };
  /** The addresses that a host forwards the endpoint to, from the probe's output; undefined if it does not serve the endpoint. */
  readonly backends: (
    output: string,
    endpoint: { readonly address: string; readonly port: number },
  ) => readonly string[] | undefined;
  /** What they send to each other. */
  readonly peerTraffic: readonly { readonly protocol: 'tcp' | 'udp' | 'vrrp'; readonly port: string; readonly why: Words }[];
  readonly problems: {
    /** The spec lists none or too many, or lists them for an endpoint without hosts. */
    readonly count: (params: { path: string; found: number; kind: string; limit: number }) => Problem;
    /** There is only one, so the VIP cannot fail over. */
    readonly single: () => Problem;
    /** The cluster is a simulated one. */
    readonly practice: () => Problem;
    /** A host does not forward to these masters. */
    readonly missingBackends: (host: string, missing: readonly string[]) => Problem;
  };
  readonly words: {
    /** All of them, as a heading. */
    readonly plural: Words;
    /** One of them, in a topology diagram. */
    readonly label: string;
    /** The wizard's field for their addresses. */
    readonly field: Required<Pick<FieldWords, 'label' | 'hint'>>;
    readonly status: (host: Forwarding) => Words;
    /** By the id of the preflight check, and by the title of the test's step. */
    readonly checkMethods: Readonly<Record<string, Method>>;
    readonly testMethods: Readonly<Record<string, Method>>;
  };
}
