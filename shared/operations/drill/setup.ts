import type { EtcdClientPki } from '../../plan/resources/health-check.ts';
import type { DrillBudget } from '../../spec/cluster-spec.ts';
import type { Probe } from '../run/availability.ts';

export interface DrillNode {
  readonly name: string;
  readonly hostname: string;
  readonly nodeAddress: string;
  readonly master: boolean;
}

/** A fault outlasts the outage budget by 5 s, so that an outage that ends only when the fault is reverted fails the drill. */
export const faultSeconds = ({ apiSeconds, workloadSeconds }: DrillBudget): number =>
  Math.ceil(Math.max(apiSeconds, workloadSeconds)) + 5;

/** The settings that all injected faults of a failover drill share. */
export interface DrillSetup {
  /** The longest outages that pass. */
  readonly budget: DrillBudget;
  /** How long a fault lasts. */
  readonly seconds: number;
  readonly nodes: readonly DrillNode[];
  /** The nodes that may send the probes; each runs a test pod if the busybox image is available. The first unaffected one is used. */
  readonly senders: readonly string[];
  readonly endpoint: { readonly address: string; readonly port: number };
  /** Whether a connection to the endpoint may lead to any master. */
  readonly isBalanced: boolean;
  readonly vip: string | undefined;
  /** The dedicated load balancer hosts. If there are any, they hold the VIP instead of the masters. */
  readonly endpointHosts: readonly DrillNode[];
  readonly etcd: { readonly pki: EtcdClientPki; readonly isStacked: boolean };
  /** An isolated host still lets through these TCP ports, so that cancelling can end the partition at once. */
  readonly sshPorts: readonly number[];
  readonly podSubnet: string;
  /** With dual stack, an isolated host loses IPv6 too. */
  readonly podSubnetV6?: string;
  /** The namespace of the test pods, and of the objects that the probes write. */
  readonly namespace: string;
  /** The probes for DNS and for the user's Services. */
  readonly probes: readonly Probe[];
}

/** The settings for measuring a fault, without those for injecting it. */
export type MeasurementSetup = Omit<DrillSetup, 'etcd' | 'sshPorts' | 'podSubnet' | 'podSubnetV6'>;
