import type { Json } from '../../model/scalars.ts';
import type { Problem } from '../../problems/problem.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import type { Peer } from '../../spec/resolve.ts';
import { formatSpecPath } from '../../spec/shape.ts';

/**
 * A faulty override in the spec's `merge` section (raw kubeadm and containerd settings). Its problem names only keys, because a
 * value may be a secret.
 */
export interface MergeFinding {
  readonly problem: Problem;
  /** Whether it is sure to break the cluster or Barque's operations. Otherwise it is a warning. */
  readonly isFatal: boolean;
  /** The value in the spec, to distinguish a changed setting from one that the cluster already runs with. */
  readonly value?: Json;
}

/** The input of the `merge` checks: a spec, and the values that depend on its hosts. */
export interface MergeInput {
  readonly spec: ClusterSpec;
  /** The master on which `kubeadm init` runs. */
  readonly firstMaster: Peer;
  /** The cgroup drivers that Barque chooses for the nodes' systems. */
  readonly cgroupDrivers: readonly string[];
}

/** A key path, relative to the spec's `merge` section. */
export type Keys = readonly (string | number)[];

export const mergePath = (keys: Keys): string => formatSpecPath(['merge', ...keys]);
