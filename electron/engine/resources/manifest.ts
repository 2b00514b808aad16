import { setTimeout as sleep } from 'node:timers/promises';
import { conflictsOf } from '../../../shared/cluster/ownership.ts';
import { digestAnnotation, fieldManager, type ManifestResource } from '../../../shared/plan/resources/manifest.ts';
import { problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import { objectsIn } from '../../../shared/model/text/kubernetes-yaml.ts';
import { yaml } from '../../../shared/model/text/yaml.ts';
import { type HostLayout, kubectl } from '../../../shared/model/host-layout.ts';
import { Deadline } from '../node/deadline.ts';
import { put, run } from '../node/verbs.ts';
import { evidenceOf } from '../ssh/evidence.ts';
import type { Difference, ResourceContext } from './context.ts';
import { ownershipOf, sha256 } from './documents.ts';
import { askExisting } from './existing-objects.ts';
import { differs, type DiffInput, type ReconcileState, type SlowKind } from './kind.ts';
import { lineDiff } from './line-diff.ts';
import { look } from './observe-batch.ts';
import { stateOf } from './path-state.ts';
import { queryKey, type ResourceQuery } from './seen.ts';

const mode = 0o600;
/** How long to wait for an API server that is starting or electing a leader, in seconds. */
const PATIENCE = 60;

/** The documents of a manifest with the annotation. */
function annotated(content: string): { text: string; count: number } {
  const objects = objectsIn(content).map((object) => {
    const annotations = { ...object.metadata.annotations, [digestAnnotation]: sha256(content) };
    // in the order of before: the text is compared with that on the host
    return { ...object, metadata: { ...object.metadata, annotations } };
  });
  return { text: yaml(...objects), count: objects.length };
}

/** Prints the annotation of each object on its own line. kubectl wraps several objects in a List. */
const template =
  `{{define "digest"}}{{with .metadata.annotations}}{{index . "${digestAnnotation}"}}{{end}}{{"\\n"}}{{end}}` +
  '{{if .items}}{{range .items}}{{template "digest" .}}{{end}}{{else}}{{template "digest" .}}{{end}}';

const question = ({ path }: ManifestResource, layout: HostLayout): ResourceQuery => ({
  seconds: 20,
  argv: kubectl(layout, 'get', '-f', path, '-o', `go-template=${template}`),
});

export const manifest: SlowKind<ManifestResource> = {
  wants: (resource, layout) => ({ paths: [resource.path], runs: [question(resource, layout)] }),
  differences: (resource, known): Difference[] => {
    const { text, count } = annotated(resource.content);
    const state = stateOf(known, resource.path);
    const file = state.type === 'file' ? differs('content', state.digest, sha256(text)) : differs('type', state.type, 'file');
    const ran = known.seen.runs.get(queryKey(question(resource, known.layout).argv));
    if (ran?.status !== 0) {
      const why = evidenceOf(ran?.errors ?? '', 1)[0] ?? 'no answer';
      return [...file, { aspect: 'objects', found: why.slice(0, 200), wanted: `${count} in the cluster` }];
    }
    const standing = ran.output.split('\n').filter((line) => line === sha256(resource.content)).length;
    return [...file, ...differs('objects', `${standing} of ${count} as in the file`, `${count} of ${count} as in the file`)];
  },
  // the objects in the API have defaults and another order, so the whole file is shown
  diff: ({ content }) => Promise.resolve(lineDiff('', content)),
  reconcile,
};

/** Messages of the API or its network during a start, an election, or right after a new kind was defined. */
const passing =
  /connection refused|connection reset|i\/o timeout|timed out|TLS handshake|Client\.Timeout|deadline exceeded|EOF|no route to host|unable to handle|ServiceUnavailable|etcdserver|too many requests|InternalError|no matches for kind|not yet ready/i;

/** The same for a query, which begins with the lists of the API's kinds. */
const unread = /couldn't get|was refused/;
const TIMED_OUT = 124;

/**
 * Applies the objects server-side, and waits for an API that does not answer yet.
 * @throws {ProblemError} `manifest.refused`, with what kubectl printed; as `refuseConflicts`
 */
async function reconcile(resource: ManifestResource, context: ResourceContext, { known }: ReconcileState): Promise<DiffInput> {
  const { node, emit, signal } = context;
  const { path, content } = resource;
  // before the file is there, by which a person would delete its objects
  await refuseConflicts(resource, context);
  await node.ask([put(path, mode, Buffer.from(annotated(content).text), ownershipOf(path))], signal);
  // The server refuses unknown fields in any case. To validate, kubectl would have it build OpenAPI documents first, for seconds.
  const apply = kubectl(
    context.node.layout,
    'apply',
    '--server-side',
    '--validate=false',
    '--force-conflicts',
    `--field-manager=${fieldManager}`,
    '-f',
    path,
  );
  const deadline = new Deadline(PATIENCE, context.node);
  for (;;) {
    const [{ status, output, errors }] = await node.ask([run(50, apply)], signal);
    if (status === 0) return await lookAgain(resource, known, context);
    const evidence = evidenceOf(`${output}\n${errors}`, 30);
    if (!passing.test(errors) || deadline.passed)
      throw new ProblemError(problem('manifest.refused', { path }, { host: node.host, evidence }));
    emit({ type: 'step-waiting', what: evidence.at(-1) ?? path });
    await sleep(context.node.pace.pauseMs(1000), undefined, { signal });
  }
}

/** @throws {ProblemError} `manifest.not-owned`, `manifest.second-default`; `manifest.unchecked` if the cluster does not tell */
async function refuseConflicts({ path, content }: ManifestResource, { node, emit, signal }: ResourceContext): Promise<void> {
  const wanted = objectsIn(content);
  const deadline = new Deadline(PATIENCE, node);
  for (;;) {
    const existing = await askExisting(node, wanted, signal);
    if (!('failed' in existing)) {
      // another default class of Barque's may lose its mark later in this run; the preflight has compared them all
      const classes = existing.classes.filter(
        ({ isOwn, name }) => !isOwn || wanted.some(({ metadata }) => metadata.name === name),
      );
      throwAll(conflictsOf(wanted, { ...existing, classes }));
      return;
    }
    const { status, errors } = existing.failed;
    const evidence = evidenceOf(errors, 10);
    if (status === 0 || deadline.passed || !(status === TIMED_OUT || passing.test(errors) || unread.test(errors)))
      throw new ProblemError(problem('manifest.unchecked', {}, { host: node.host, evidence }));
    emit({ type: 'step-waiting', what: evidence.at(-1) ?? path });
    await sleep(node.pace.pauseMs(1000), undefined, { signal });
  }
}

/** Observes the objects. On a master that is busy, a request may get no answer right after another was accepted. */
async function lookAgain(resource: ManifestResource, { contents }: DiffInput, context: ResourceContext): Promise<DiffInput> {
  const deadline = new Deadline(PATIENCE, context.node);
  for (;;) {
    const known = await look([manifest.wants(resource, context.node.layout)], contents, context);
    if (known.seen.runs.get(queryKey(question(resource, known.layout).argv))?.status === 0 || deadline.passed) return known;
    await sleep(context.node.pace.pauseMs(1000), undefined, { signal: context.signal });
  }
}
