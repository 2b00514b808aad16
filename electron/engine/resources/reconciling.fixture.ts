import { createHash } from 'node:crypto';
import { deferredName } from '../../../shared/model/content.ts';
import type { Resource } from '../../../shared/plan/resources/resource.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import type { ResourceContext, ResourceEvent } from './context.ts';
import { MemoryNode } from './memory-node.fixture.ts';
import { observeAll } from './observe.ts';

export const sha256 = (content: Buffer | string) => `sha256:${createHash('sha256').update(content).digest('hex')}`;

/** A node in memory, with the context for applying resources, and everything that was reported. */
export interface ReconcileFixture {
  readonly node: MemoryNode;
  readonly context: ResourceContext;
  readonly events: ResourceEvent[];
  /** The names of the health checks that were run. */
  readonly healthChecksRun: string[];
  /** Adds a blob to the bundle and returns its digest. */
  readonly blob: (content: Buffer | string) => string;
  /** The state of each resource. */
  readonly states: (resources: readonly Resource[]) => Promise<string[]>;
}

export function createReconcileFixture(): ReconcileFixture {
  const node = new MemoryNode();
  const events: ResourceEvent[] = [];
  const healthChecksRun: string[] = [];
  const blobs = new Map<string, Buffer>();
  const context: ResourceContext = {
    node,
    resolve: (part) => Promise.resolve(`${'secret' in part ? 'value of' : 'certificate'} ${deferredName(part)}`),
    blobs: {
      open: async function* (digest) {
        yield await Promise.resolve(blobs.get(digest) ?? Buffer.alloc(0));
      },
      size: (digest) => blobs.get(digest)?.length ?? 0,
    },
    cluster: 'cluster-1',
    emit: (event) => events.push(event),
    runHealthCheck: ({ check }) => {
      healthChecksRun.push(check.name);
      return Promise.resolve();
    },
    signal: new AbortController().signal,
  };
  const blob = (content: Buffer | string): string => {
    blobs.set(sha256(content), Buffer.from(content));
    return sha256(content);
  };
  const states = async (resources: readonly Resource[]) => (await observeAll(resources, context)).map((diff) => diff.state);
  return { node, context, events, healthChecksRun, blob, states };
}

/** The first problem of a rejected promise, or any other error as it is; `none` if the promise is fulfilled. */
export const firstProblemOf = (promise: Promise<unknown>) =>
  promise.then(
    () => 'none',
    (error: unknown) => (error instanceof ProblemError ? error.problems[0] : error),
  );
