import type { ReloadResource } from '../../../shared/plan/resources/reload.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { unmet } from '../../../shared/problems/unmet.ts';
import { waitingFor } from '../../../shared/operations/run/waiting.ts';
import { Deadline, pollUntil, Waiting } from '../node/deadline.ts';
import { read, remove, run } from '../node/verbs.ts';
import type { Difference, ResourceContext } from './context.ts';
import { differs, type SequentialHandler } from './kind.ts';
import { nameOf } from '../../../shared/plan/resources/kind-of.ts';
import { containerIdsQuery, parseRunningContainers, containerStartsQuery } from './running-containers.ts';
import { ctr } from '../../../shared/model/host-layout.ts';

const revisionPattern = /^[0-9a-f]{1,64}$/;
/** The maximum size of the revision file. A longer file holds no valid revision. */
const maxRevisionBytes = 100;

/** The file in which the container records its active revision. */
const revisionFileOf = (resource: ReloadResource): string => resource.noted;

const parseRevision = (content: Buffer | undefined): string | undefined => content?.toString('latin1').trim();

function diffRevision(resource: ReloadResource, activeRevision: string | undefined): Difference[] {
  if (activeRevision === undefined) return [];
  return differs(
    'runs with',
    revisionPattern.test(activeRevision) ? activeRevision : 'an unknown configuration',
    resource.revision,
  );
}

/**
 * Reloads a container's configuration. As a `SequentialHandler`, it is applied on its own instead of being batched with other
 * resources.
 */
export const reload: SequentialHandler<ReloadResource> = {
  probes: (resource) => ({ files: [revisionFileOf(resource)] }),
  differences: (resource, { observed }) => diffRevision(resource, parseRevision(observed.files.get(revisionFileOf(resource)))),
  reconcile,
};

/** The running containers. @throws {ProblemError} `resource.not-in-place` if containerd does not answer */
async function listRunningIds(resource: ReloadResource, { node, signal }: ResourceContext): Promise<string[]> {
  const queries = [
    containerIdsQuery(node.layout, { namespace: 'kube-system', container: resource.container }),
    containerStartsQuery(node.layout),
  ];
  const [ids, starts] = await node.request(
    queries.map(({ seconds, argv }) => run(seconds, argv)),
    signal,
  );
  if (ids?.status !== 0 || starts === undefined)
    throw notAppliedError(resource, node.host, { aspect: 'containers', found: 'not known', wanted: 'known' });
  return parseRunningContainers(ids, starts).map(({ id }) => id);
}

const pollIntervalMs = 500;

/**
 * Makes a running container reload its configuration, and waits until it has recorded the new revision. If it is not running, its
 * stale revision file is deleted, because it reads the configuration when it starts.
 * @throws {ProblemError} `resource.not-in-place` after the resource's time limit
 */
async function reconcile(resource: ReloadResource, context: ResourceContext): Promise<undefined> {
  const { node, signal } = context;
  const deadline = new Deadline(resource.timeoutSeconds, node);
  const running = await listRunningIds(resource, context);
  if (running.length === 0) {
    // Barque owns the file, so no backup copy is kept
    await node.request([remove(revisionFileOf(resource), 'own')], signal);
    return;
  }
  await node.request(
    running.map((id) => run(10, ctr(node.layout, 'tasks', 'kill', '--signal', 'SIGHUP', id))),
    signal,
  );
  await pollUntil(context, pollIntervalMs, async () => {
    const [content] = await node.request([read(revisionFileOf(resource), maxRevisionBytes)], signal);
    const [difference] = diffRevision(resource, parseRevision(content));
    if (!difference) return undefined;
    if (deadline.passed) throw notAppliedError(resource, node.host, difference);
    return new Waiting(waitingFor([unmet('older-files', resource.container)]));
  });
}

const notAppliedError = (resource: ReloadResource, host: string, difference: Difference): ProblemError =>
  new ProblemError(problem('resource.not-in-place', { resource: nameOf(resource), ...difference }, { host }));
