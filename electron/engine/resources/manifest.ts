import { findOwnershipConflicts } from '../../../shared/cluster/ownership.ts';
import { digestAnnotation, digestedText, fieldManager, type ManifestResource } from '../../../shared/plan/resources/manifest.ts';
import { problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import { parseKubernetesObjects } from '../../../shared/model/text/kubernetes-yaml.ts';
import { yaml } from '../../../shared/model/text/yaml.ts';
import { type HostLayout, kubectl } from '../../../shared/model/host-layout.ts';
import { Deadline, pollUntil, Waiting } from '../node/deadline.ts';
import { type CommandResult, put, run } from '../node/verbs.ts';
import { extractEvidence } from '../ssh/evidence.ts';
import type { Difference, ResourceContext } from './context.ts';
import { classifyOwnership, sha256 } from './documents.ts';
import { queryExistingObjects } from './existing-objects.ts';
import { differs, type DiffInput, type ReconcileState, type SequentialHandler } from './kind.ts';
import { lineDiff } from './line-diff.ts';
import { observeBatch } from './observe-batch.ts';
import { observedPath } from './path-state.ts';
import { queryKey, type ResourceQuery } from './probes.ts';

const mode = 0o600;
/** How long to wait for an API server that is starting or electing a leader. */
const API_TIMEOUT_SECONDS = 60;

/** Adds the digest annotation to every object of a manifest. */
function annotate(resource: ManifestResource): { text: string; count: number } {
  const digest = sha256(digestedText(resource));
  const objects = parseKubernetesObjects(resource.content).map((object) => {
    const annotations = { ...object.metadata.annotations, [digestAnnotation]: digest };
    // keep the key order: the text is compared with the file on the host
    return { ...object, metadata: { ...object.metadata, annotations } };
  });
  return { text: yaml(...objects), count: objects.length };
}

/** Prints the annotation of each object on its own line. kubectl wraps several objects in a List. */
export const digestTemplate =
  `{{define "digest"}}{{with .metadata.annotations}}{{index . "${digestAnnotation}"}}{{end}}{{"\\n"}}{{end}}` +
  '{{if .items}}{{range .items}}{{template "digest" .}}{{end}}{{else}}{{template "digest" .}}{{end}}';

const digestQuery = ({ path }: ManifestResource, layout: HostLayout): ResourceQuery => ({
  seconds: 20,
  argv: kubectl(layout, 'get', '-f', path, '-o', `go-template=${digestTemplate}`),
});

/** Reconciles a Kubernetes manifest. `probes` reads its file on the master, and `runs` kubectl to get its objects' digests. */
export const manifest: SequentialHandler<ManifestResource> = {
  probes: (resource, layout) => ({ paths: [resource.path], runs: [digestQuery(resource, layout)] }),
  differences: (resource, current): Difference[] => {
    const { text, count } = annotate(resource);
    const state = observedPath(current, resource.path);
    const file = state.type === 'file' ? differs('content', state.digest, sha256(text)) : differs('type', state.type, 'file');
    const result = current.observed.runs.get(queryKey(digestQuery(resource, current.layout).argv));
    if (result?.status !== 0) {
      const reason = extractEvidence(result?.errors ?? '', 1)[0] ?? 'no answer';
      return [...file, { aspect: 'objects', found: reason.slice(0, 200), wanted: `${count} in the cluster` }];
    }
    const digest = sha256(digestedText(resource));
    const upToDate = result.output.split('\n').filter((line) => line === digest).length;
    return [...file, ...differs('objects', `${upToDate} of ${count} as in the file`, `${count} of ${count} as in the file`)];
  },
  // the objects in the API have defaults and another order, so the whole file is shown
  diff: ({ content }) => Promise.resolve(lineDiff('', content)),
  reconcile,
};

/** Transient errors of the API or the network: during a start, a leader election, or right after a CRD was created. */
const transientError =
  /connection refused|connection reset|i\/o timeout|timed out|TLS handshake|Client\.Timeout|deadline exceeded|EOF|no route to host|unable to handle|ServiceUnavailable|etcdserver|too many requests|InternalError|no matches for kind|not yet ready/i;

/** Further transient errors of a query, which begins with API discovery. */
const discoveryError = /couldn't get|was refused/;
const TIMEOUT_EXIT_STATUS = 124;

/** Whether a query of kubectl has failed in a way that may pass. */
const isTransient = ({ status, errors }: CommandResult): boolean =>
  status === TIMEOUT_EXIT_STATUS || (status !== 0 && (transientError.test(errors) || discoveryError.test(errors)));

/**
 * Applies the objects server-side, and waits for an API that does not answer yet.
 * @throws {ProblemError} `manifest.refused`, with what kubectl printed; as `assertNoConflicts`
 */
async function reconcile(resource: ManifestResource, context: ResourceContext, { current }: ReconcileState): Promise<DiffInput> {
  const { node, signal } = context;
  const { path } = resource;
  // check before writing the file, because an operator might use the file to delete its objects
  await assertNoConflicts(resource, context);
  await node.request([put(path, mode, Buffer.from(annotate(resource).text), classifyOwnership(path))], signal);
  await applyManifestFile(path, context);
  return observeWithRetry(resource, current, context);
}

/** @throws {ProblemError} `manifest.refused` */
export async function applyManifestFile(path: string, context: ResourceContext): Promise<void> {
  const { node, signal } = context;
  // The server refuses unknown fields in any case. kubectl's validation would wait seconds for the OpenAPI documents.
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
  const deadline = new Deadline(API_TIMEOUT_SECONDS, context.node);
  await pollUntil(context, 1000, async () => {
    const [{ status, output, errors }] = await node.request([run(50, apply)], signal);
    if (status === 0) return undefined;
    const evidence = extractEvidence(`${output}\n${errors}`, 30);
    if (!transientError.test(errors) || deadline.passed)
      throw new ProblemError(problem('manifest.refused', { path }, { host: node.host, evidence }));
    return new Waiting(evidence.at(-1) ?? path);
  });
}

/** @throws {ProblemError} `manifest.not-owned`, `manifest.second-default`; `manifest.unchecked` if the query fails */
async function assertNoConflicts({ path, content }: ManifestResource, context: ResourceContext): Promise<void> {
  const { node, signal } = context;
  const wanted = parseKubernetesObjects(content);
  const deadline = new Deadline(API_TIMEOUT_SECONDS, node);
  await pollUntil(context, 1000, async () => {
    const existing = await queryExistingObjects(node, wanted, signal);
    if (!('failed' in existing)) {
      // skip Barque's other StorageClasses and IngressClasses: they may stop being the default later in this run, and the
      // preflight has compared them all
      const classes = existing.classes.filter(
        ({ isOwn, name }) => !isOwn || wanted.some(({ metadata }) => metadata.name === name),
      );
      throwAll(findOwnershipConflicts(wanted, { ...existing, classes }));
      return undefined;
    }
    const evidence = extractEvidence(existing.failed.errors, 10);
    if (deadline.passed || !isTransient(existing.failed))
      throw new ProblemError(problem('manifest.unchecked', {}, { host: node.host, evidence }));
    return new Waiting(evidence.at(-1) ?? path);
  });
}

/** Observes the objects with retries: a busy master may fail a request right after it accepted another. */
function observeWithRetry(resource: ManifestResource, { contents }: DiffInput, context: ResourceContext): Promise<DiffInput> {
  const deadline = new Deadline(API_TIMEOUT_SECONDS, context.node);
  return pollUntil(context, 1000, async () => {
    const latest = await observeBatch([manifest.probes(resource, context.node.layout)], contents, context);
    if (latest.observed.runs.get(queryKey(digestQuery(resource, latest.layout).argv))?.status === 0 || deadline.passed)
      return latest;
    return new Waiting();
  });
}
