import { setTimeout as sleep } from 'node:timers/promises';
import type { ReloadResource } from '../../../shared/plan/resources/reload.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { unmet } from '../../../shared/problems/unmet.ts';
import { waitingFor } from '../../../shared/operations/run/waiting.ts';
import { Deadline } from '../node/deadline.ts';
import { read, remove, run } from '../node/verbs.ts';
import type { Difference, ResourceContext } from './context.ts';
import { differs, type SlowKind } from './kind.ts';
import { nameOf } from '../../../shared/plan/resources/kind-of.ts';
import { idsQuery, runningOf, startsQuery } from './running-containers.ts';
import { ctr } from '../../../shared/model/host-layout.ts';

const revision = /^[0-9a-f]{1,64}$/;
/** The maximum size of the file with the revision, in bytes. A longer file does not contain one. */
const largest = 100;

const notedIn = (content: Buffer | undefined): string | undefined => content?.toString('latin1').trim();

function differencesOf(resource: ReloadResource, noted: string | undefined): Difference[] {
  if (noted === undefined) return [];
  return differs('runs with', revision.test(noted) ? noted : 'an unknown configuration', resource.revision);
}

export const reload: SlowKind<ReloadResource> = {
  wants: ({ noted }) => ({ files: [noted] }),
  differences: (resource, { seen }) => differencesOf(resource, notedIn(seen.files.get(resource.noted))),
  reconcile,
};

/** The running containers. @throws {ProblemError} `resource.not-in-place` if containerd does not answer */
async function runningNow(resource: ReloadResource, { node, signal }: ResourceContext): Promise<string[]> {
  const questions = [
    idsQuery(node.layout, { namespace: 'kube-system', container: resource.container }),
    startsQuery(node.layout),
  ];
  const [ids, starts] = await node.ask(
    questions.map(({ seconds, argv }) => run(seconds, argv)),
    signal,
  );
  if (ids?.status !== 0 || starts === undefined)
    throw notInPlace(resource, node.host, { aspect: 'containers', found: 'not known', wanted: 'known' });
  return runningOf(ids, starts).map(({ id }) => id);
}

const pauseMs = 500;

/**
 * Makes a running program read its configuration again, and waits until it has recorded the new revision. If it does not run, its
 * old record is deleted, because it reads the configuration when it starts.
 * @throws {ProblemError} `resource.not-in-place` after the resource's time limit
 */
async function reconcile(resource: ReloadResource, context: ResourceContext): Promise<undefined> {
  const { node, signal, emit } = context;
  const deadline = new Deadline(resource.timeoutSeconds, node);
  const running = await runningNow(resource, context);
  if (running.length === 0) {
    await node.ask([remove(resource.noted, 'own')], signal);
    return;
  }
  await node.ask(
    running.map((one) => run(10, ctr(node.layout, 'tasks', 'kill', '--signal', 'SIGHUP', one))),
    signal,
  );
  for (;;) {
    const [content] = await node.ask([read(resource.noted, largest)], signal);
    const [difference] = differencesOf(resource, notedIn(content));
    if (!difference) return;
    if (deadline.passed) throw notInPlace(resource, node.host, difference);
    emit({ type: 'step-waiting', what: waitingFor([unmet('older-files', resource.container)]) });
    await sleep(node.pace.pauseMs(pauseMs), undefined, { signal });
  }
}

const notInPlace = (resource: ReloadResource, host: string, difference: Difference): ProblemError =>
  new ProblemError(problem('resource.not-in-place', { resource: nameOf(resource), ...difference }, { host }));
