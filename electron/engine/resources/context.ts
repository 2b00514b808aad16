import type { DeferredValue } from '../../../shared/model/content.ts';
import type { BackupResource } from '../../../shared/plan/resources/backup.ts';
import type { HealthCheckResource } from '../../../shared/plan/resources/health-check.ts';
import type { Resource, KindName, ResourceOf } from '../../../shared/plan/resources/resource.ts';
import type { RunEventBody } from '../../../shared/operations/run/event.ts';
import type { Node } from '../node/node.ts';

/** The blobs of the bundle, by digest (`sha256:...`). */
export interface Blobs {
  /** @throws {ProblemError} `bundle.*` if the blob is missing or damaged */
  readonly open: (digest: string) => AsyncIterable<Buffer>;
  readonly size: (digest: string) => number;
}

/**
 * Where a host gets its blobs from: its own blob store, or the operator's machine. `why` is the reason that no other host
 * relayed them.
 */
export type BlobOrigin = { readonly from: 'store' } | { readonly from: 'operator'; readonly why?: string | undefined };

/** Blobs that other hosts deliver. */
export interface BlobDeliveries {
  /**
   * Waits until the host has all of these blobs or will never get them. `progress` is called with the bytes that have arrived.
   */
  readonly waitForBlobs: (
    host: string,
    digests: readonly string[],
    signal: AbortSignal,
    progress?: (bytes: number) => void,
  ) => Promise<BlobOrigin>;
}

type WithoutStep<E> = E extends unknown ? Omit<E, 'step'> : never;
/** Events about the resources of a step; the runner adds the step's id and the time. */
export type ResourceEvent = WithoutStep<
  Extract<RunEventBody, { type: `resource-${string}` | `fault-${string}` | 'step-progress' | 'step-output' | 'step-waiting' }>
>;

export type ResourceHandlers = {
  readonly [K in KindName]?: (resource: ResourceOf<K>, context: ResourceContext) => Promise<void>;
};

/** Everything that is needed to observe and apply resources. */
export interface ResourceContext {
  readonly node: Node;
  /** Resolves a placeholder in a document, such as a secret or a certificate, and applies its `encoding`. */
  readonly resolve: (part: DeferredValue) => Promise<string | Buffer>;
  readonly blobs: Blobs;
  /** Blobs that other hosts deliver; absent unless hosts relay blobs to each other. */
  readonly blobDeliveries?: BlobDeliveries | undefined;
  /** The cluster's uid. */
  readonly cluster: string;
  readonly emit: (event: ResourceEvent) => void;
  readonly runHealthCheck: (resource: HealthCheckResource, context: ResourceContext) => Promise<void>;
  /** Handlers for the resource kinds that the run's operation implements itself. */
  readonly handlers?: ResourceHandlers | undefined;
  /**
   * Copies an etcd snapshot into the workspace; absent if the run may not store any. `progress` takes the total size, and
   * returns a callback for the bytes that have arrived.
   */
  readonly saveBackup?:
    | ((
        backup: BackupResource,
        node: Node,
        signal: AbortSignal,
        progress: (size: number) => (arrived: number) => void,
      ) => Promise<void>)
    | undefined;
  readonly signal: AbortSignal;
}

/** One difference between a host and a resource. `aspect` is for example `mode`, `content` or `state`. */
export interface Difference {
  readonly aspect: string;
  readonly found: string;
  readonly wanted: string;
}

/** Whether a resource is satisfied; if not, its differences. */
export interface ResourceDiff<R extends Resource = Resource> {
  readonly resource: R;
  readonly state: 'satisfied' | 'unsatisfied';
  readonly detail: readonly Difference[];
}
