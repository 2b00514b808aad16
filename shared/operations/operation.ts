import type { ClusterRecord } from '../cluster/record.ts';
import type { ClusterState, StateKind } from '../cluster/state.ts';
import type { Observed } from '../model/observed.ts';
import type { StepDraft } from '../planner/step.ts';
import type { Problem } from '../problems/problem.ts';
import type { Site } from '../site/site.ts';
import type { Backup } from './back-up/backup.ts';

/**
 * Whether an operation begins with a backup. `required`: it is refused without one. `if-etcd-answers`: the same, unless there is nothing to
 * take one from. `if-possible`: without one there is a warning.
 */
export type BackupPolicy = 'required' | 'if-etcd-answers' | 'if-possible' | 'none';

/** An existing cluster as it was found now. There is no bundle, because an operation installs nothing new. */
export interface FoundCluster extends Omit<Site, 'bundle' | 'scope'> {
  readonly record: ClusterRecord;
  readonly state: ClusterState;
  readonly observed: Observed;
  /** The backups in the workspace, oldest first. */
  readonly backups: readonly Backup[];
  /** The fingerprint of the key for Secrets that the masters have, if they have one. */
  readonly secretsKey?: string | undefined;
  /** Whether it was ended before: what is left of it are hosts that were away then. */
  readonly isEnded?: boolean;
}

/** A read-only command on a host that runs before the operation is planned. */
export interface Question {
  /** The node's name in the spec. If the host was not reached, the question is not asked. */
  readonly host: string;
  readonly argv: readonly string[];
}

/** The answer to a question; `status` is also 127 if the host was not reached. */
export interface Answer {
  readonly status: number;
  readonly output: string;
  readonly errors?: string;
}

/** What an operation will do. */
export interface Intent {
  /** The reasons why it is not allowed; empty if it is. */
  readonly refused: readonly Problem[];
  /** What the user should know before it starts: its consequences, and what remains to be done by hand. */
  readonly warnings: readonly Problem[];
  readonly steps: readonly StepDraft[];
  /** By default a backup is required if an irreversible step is still to be done. */
  readonly backup?: BackupPolicy;
  /** Nodes whose rows stay in the spec although they leave: other hosts take their places. */
  readonly replaced?: readonly string[];
  /** What the workspace notes before the first step, for a run that does not come to its end. */
  readonly begun?: (record: ClusterRecord) => ClusterRecord;
  /** What the workspace knows of the cluster once it is done; undefined where there is none any more. */
  readonly after: (record: ClusterRecord) => ClusterRecord | undefined;
}

/** An operation on an existing cluster. It is pure: after an interruption it is planned again and compared with the hosts. */
export interface Operation<Order> {
  /** Nodes that are in the spec but not in the cluster, and that the operation is about. */
  readonly alsoOn?: (order: Order) => readonly string[];
  /** Its hosts may just be starting: those that do not answer yet are waited for. */
  readonly awaitsHosts?: true;
  /** Whether the plan still holds if the cluster has come into this state since it was made. By default it does not. */
  readonly mayBecome?: (state: StateKind, order: Order) => boolean;
  /** What it has to know beyond what is seen of every cluster; all asked in one round trip a host. */
  readonly asks?: (cluster: FoundCluster, order: Order) => readonly Question[];
  /** @param answers to the questions, in the same order */
  readonly plan: (cluster: FoundCluster, order: Order, answers: readonly Answer[]) => Intent;
}
