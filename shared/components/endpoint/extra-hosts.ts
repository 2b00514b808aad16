import type { LocalizedText } from '../../model/language.ts';
import type { Problem } from '../../problems/problem.ts';
import type { FieldLabels } from '../component.ts';

/** The procedure and the expected result of a check, for the report. */
export type Method = Readonly<Record<keyof LocalizedText, readonly [steps: string, expected: string]>>;

/** The forwarding state of an endpoint host (a dedicated load balancer in front of the API servers). */
export interface Forwarding {
  readonly state: 'running' | 'stopped' | 'unknown';
  /** The names of the masters that it forwards to. */
  readonly pool: readonly string[];
}

/**
 * Declares the hosts of an endpoint that are not nodes: they hold its VIP and forward to the masters. Their preflight check is listed
 * in preflight/all.ts, and their steps in operations/planner/endpoint-hosts.ts.
 */
export interface ExtraHosts {
  /** The maximum number that a spec may list. */
  readonly max: number;
  /** The binary that is installed on each host. */
  readonly program: string;
  /** The systemd units whose logs a support bundle has. */
  readonly units: readonly string[];
  /** The extra probe of each host, besides the standard facts. The command changes nothing. */
  readonly probe: { readonly programs: readonly string[]; readonly command: readonly [string, ...string[]] };
  /** The addresses that a host forwards the endpoint to, from the probe's output; undefined if it does not serve the endpoint. */
  readonly backends: (
    output: string,
    endpoint: { readonly address: string; readonly port: number },
  ) => readonly string[] | undefined;
  /** The traffic between these hosts. */
  readonly peerTraffic: readonly {
    readonly protocol: 'tcp' | 'udp' | 'vrrp';
    readonly port: string;
    /** The purpose of the traffic. */
    readonly why: LocalizedText;
  }[];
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
  readonly labels: {
    /** The heading for all hosts. */
    readonly plural: LocalizedText;
    /** The label of one host in a topology diagram. */
    readonly label: string;
    /** The wizard's field for their addresses. */
    readonly field: Required<Pick<FieldLabels, 'label' | 'hint'>>;
    readonly status: (host: Forwarding) => LocalizedText;
    /** The report's descriptions of preflight checks, by check id. */
    readonly checkMethods: Readonly<Record<string, Method>>;
    /** The report's descriptions of health checks, by step title. */
    readonly testMethods: Readonly<Record<string, Method>>;
  };
}
