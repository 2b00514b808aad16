import type { Resource } from '../../../shared/plan/resources/resource.ts';
import type { NodeRequest } from '../node/request.ts';
import type { Difference, ResourceContext } from './context.ts';
import type { Progress } from './progress.ts';
import type { ObservedState, Probes } from './probes.ts';
import type { HostLayout } from '../../../shared/model/host-layout.ts';

/** The input for diffing resources: the host's observed state, and each file's desired content with run-time values filled in. */
export interface DiffInput {
  /** The paths that this step has just changed. */
  readonly written?: ReadonlySet<string>;
  /** What was observed before that. */
  readonly atStart?: ObservedState;
  readonly layout: HostLayout;
  readonly observed: ObservedState;
  readonly contents: ReadonlyMap<Resource, Buffer>;
}

/** How a kind of resource is observed and compared. */
interface Diffable<R> {
  /** What to read from the host in order to diff the resource. */
  readonly probes: (resource: R, layout: HostLayout) => Probes;
  /** The differences between the resource and the host; empty if it is satisfied. */
  readonly differences: (resource: R, current: DiffInput) => Difference[];
  /** The files that a process was started with. If one changes, the process must restart. */
  readonly watches?: (resource: R) => readonly string[];
  /** The digests of the resource's blobs; if differences are given, only of those missing on the host. */
  readonly blobs?: (resource: R, detail?: readonly Difference[]) => readonly string[];
  /** A text diff of the resource's file, for `barque plan`; secrets are never shown. */
  readonly diff?: (resource: R, context: ResourceContext) => Promise<string | undefined>;
}

/** A resource kind that is applied in batches: each resource needs only a few requests, so several share a round trip. */
export interface BatchedHandler<R> extends Diffable<R> {
  readonly changes: (resource: R, current: DiffInput) => NodeRequest<void>[];
  /** The content that must be uploaded to the host's store first. */
  readonly upload?: (resource: R, current: DiffInput) => Upload | undefined;
}

/** Content for a host's store. Several resources may need it; the same `content` is sent once. */
export interface Upload {
  readonly content: string;
  readonly buildRequest: (context: ResourceContext, progress: Progress) => Promise<NodeRequest<void>>;
}

/** A resource kind that takes time to apply, so its resources are reconciled one after the other. */
export interface SequentialHandler<R> extends Diffable<R> {
  /** Whether earlier resources of its step can invalidate it, so that it is observed again even if it was satisfied. */
  readonly dependsOnEarlier?: (resource: R) => boolean;
  /** Applies the resource. Returns what was observed afterwards; if it returns undefined, the resource is observed again. */
  readonly reconcile: (resource: R, context: ResourceContext, state: ReconcileState) => Promise<DiffInput | undefined>;
}

/** What `reconcile` gets besides the context. */
export interface ReconcileState {
  /** The host's state before the resource is applied. */
  readonly current: DiffInput;
  readonly progress: Progress;
}

/** A kind that checks something and makes no lasting change. */
export interface HealthCheckHandler<R> extends Diffable<R> {
  /** Set if the check is disruptive: its step then counts as changed. */
  readonly isDisruptive?: true;
  readonly runCheck: (resource: R, context: ResourceContext) => Promise<void>;
}

export type Kind<R> = BatchedHandler<R> | SequentialHandler<R> | HealthCheckHandler<R>;

/** Returns a list with the difference, or an empty list if the values are equal. */
export const differs = (aspect: string, found: string, wanted: string): Difference[] =>
  found === wanted ? [] : [{ aspect, found, wanted }];

export const octal = (mode: number): string => `0${mode.toString(8).padStart(3, '0')}`;
