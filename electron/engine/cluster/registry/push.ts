import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { buffer } from 'node:stream/consumers';
import { repositoryOf } from '../../../../shared/bundle/find.ts';
import type { ImagePart } from '../../../../shared/model/bundle.ts';
import { authority } from '../../../../shared/components/registry/external/definition.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import type { Bundle } from '../../bundle/bundle.ts';
import { concurrently, slots } from '../../util/concurrently.ts';
import { mask } from '../../workspace/journal/mask.ts';
import { evidenceOf } from '../../ssh/evidence.ts';
import { imagesUnder, indexType, type Tagged } from './tagged.ts';
import {
  basicOf,
  type RegistryConnection,
  manifestType,
  refusedBy,
  type RegistryResponse,
  registryClient,
  type RegistryClient,
  Verdict,
} from './client.ts';

// Facts: https://github.com/opencontainers/distribution-spec/blob/v1.1.0/spec.md#pushing-blobs

/** How many images are pushed at the same time. */
const parallel = 4;
/** And how many layers of each: a registry hashes a layer that has arrived, and the line would wait for that. */
const layersAtOnce = 3;
/**
 * How many large layers are sent at the same time, of all images. Two fill a line, and Distribution forgets every upload that is under
 * way when the line is cut.
 */
const largeAtOnce = 2;
/** The size above which a layer is large, in bytes. */
export const largeLayer = 8 * 2 ** 20;
/** How long a line may be cut before a push gives up, in ms. */
const patience = 5 * 60_000;

/** What was pushed, in bytes. */
export interface Pushed {
  readonly images: number;
  readonly sent: number;
  /** What the registry had already. */
  readonly present: number;
}

export interface PushOptions extends RegistryConnection {
  readonly onProgress: (progress: { readonly done: number; readonly total: number }) => void;
  /** How long a line may be cut; shorter in tests. */
  readonly patienceMs?: number;
}

/**
 * Puts images of a bundle into the customer's registry, under the names by which nodes ask it for them. What it has already is not sent. After
 * a cut line the layer that was interrupted continues, or is sent again if the registry has forgotten its beginning.
 * @throws {ProblemError} `check.registry`; those of `Bundle.verify` for the images' manifests
 */
export async function pushImages(
  bundle: Pick<Bundle, 'open' | 'size' | 'verify'>,
  images: readonly ImagePart[],
  options: PushOptions,
): Promise<Pushed> {
  const { registry, login, signal, onProgress } = options;
  // a registry compares layers with their digests, but stores any manifest under a tag
  await bundle.verify(
    images.map(({ digest }) => digest),
    { signal },
  );
  const counted = { sent: 0, present: 0, total: 0 };
  for (const image of images) counted.total += layersOf(image).reduce((sum, layer) => sum + bundle.size(layer), image.size);
  const count = (what: 'sent' | 'present', bytes: number) => {
    counted[what] += bytes;
    onProgress({ done: counted.sent + counted.present, total: counted.total });
  };
  const line = { hasWorked: false, slotForLarge: slots(largeAtOnce) };
  /** Where the registry has a blob since this push: it can take it from there for other images. */
  const there = new Map<string, Promise<string>>();
  // images of the same name are those of several architectures
  const names = new Map<string, ImagePart[]>();
  for (const image of images) names.set(image.name, [...(names.get(image.name) ?? []), image]);
  try {
    await concurrently([...names], parallel, async ([name, parts]) => {
      const [host, ...path] = repositoryOf(name).split('/');
      // nodes ask the registry for its own images by their names as they are
      const repository = [...(host === authority(registry) ? [] : [registry.project]), ...path].join('/');
      // a token is for one repository
      const to = {
        ...options,
        ask: patientlyAsked(registryClient(options), () => (line.hasWorked = true)),
        line,
        repository,
        count,
      };
      const tag = tagOf(name);
      const held = await whileCut(to)(() => imagesUnder(to.ask, repository, tag));
      const others = held.filter(({ platform }) => !parts.some(({ arch }) => isFor(arch, platform)));
      const isAlone = parts.length === 1 && others.length === 0;
      for (const part of parts) {
        await concurrently(layersOf(part), layersAtOnce, async (digest) => {
          const elsewhere = await there.get(digest)?.catch(() => undefined);
          const pushing = pushBlob(bundle, digest, elsewhere, to).then(() => repository);
          there.set(digest, pushing);
          await pushing;
        });
        await pushManifest(bundle, part, isAlone ? tag : part.digest, to);
      }
      const isNamed = parts.every((part) => held.some(({ digest }) => digest === part.digest));
      if (!isAlone && !isNamed) await pushIndex(parts, others, tag, to);
    });
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof ProblemError && error.problems[0].code !== 'ssh.unreachable') throw error;
    // a registry may repeat parts of the request
    const hide = mask(login ? [login.password, basicOf(login)] : []);
    const detail = hide(evidenceOf(error instanceof Error ? error.message : String(error)).join(' ')).slice(0, 500);
    const outcome = error instanceof Verdict && error.outcome !== 'served' ? error.outcome : 'unreachable';
    const params = { outcome, registry: authority(registry), project: registry.project };
    throw new ProblemError(problem('check.registry', params, { evidence: [detail] }));
  }
  return { images: names.size, sent: counted.sent, present: counted.present };
}

/** The digests of an image's configuration and layers. */
const layersOf = ({ blobs }: ImagePart): string[] => [...new Set(blobs.map(({ digest }) => digest))];

/** An overloaded registry is like one that does not answer: it is asked again. */
const patientlyAsked =
  (ask: RegistryClient, hasAnswered: () => void): RegistryClient =>
  async (...asked) => {
    const said = await ask(...asked);
    hasAnswered();
    if (said.status === 429 || said.status >= 500) throw new Verdict('unreachable', `HTTP ${said.status}`);
    return said;
  };

const tagOf = (name: string): string => name.slice(name.lastIndexOf(':') + 1);

interface Target extends PushOptions {
  readonly ask: RegistryClient;
  readonly line: {
    /** Whether the registry has answered yet: nobody waits for a wrong address. */
    readonly hasWorked: boolean;
    readonly slotForLarge: ReturnType<typeof slots>;
  };
  readonly repository: string;
  readonly count: (what: 'sent' | 'present', bytes: number) => void;
}

async function pushBlob(
  bundle: Pick<Bundle, 'open' | 'size'>,
  digest: string,
  elsewhere: string | undefined,
  to: Target,
): Promise<void> {
  const { ask, repository, count } = to;
  const size = bundle.size(digest);
  const path = `/v2/${repository}/blobs`;
  const lasting = whileCut(to);
  const held = await lasting(() => ask({ method: 'HEAD' }, `${path}/${digest}`));
  // 307: it is there, in an object storage
  if (held.status === 200 || held.status === 307) {
    count('present', size);
    return;
  }
  const mount = elsewhere === undefined ? '' : `?${new URLSearchParams({ mount: digest, from: elsewhere }).toString()}`;
  const begin = (how = '') => ask({ method: 'POST' }, `${path}/uploads/${how}`);
  const begun = await lasting(() => begin(mount));
  if (begun.status === 201) {
    count('present', size);
    return;
  }
  if (begun.status !== 202) throw refusedBy(begun);
  let at = uploadIn(begun);
  let offset = 0;
  /** After a cut line: how much the registry has kept. Distribution, on which Harbor is built, forgets an upload that was cut. */
  const keptOf = async (): Promise<number> => {
    const now = await ask({ method: 'GET' }, at);
    const last = Number(/^(?:bytes=)?0-(\d+)$/.exec(now.headers.range ?? '')?.[1] ?? 0);
    // Distribution says `0-0` of an empty upload too
    if (now.status === 204 && last > 0) {
      at = uploadIn(now, at);
      return last + 1;
    }
    const anew = await begin();
    if (anew.status !== 202) throw refusedBy(anew);
    at = uploadIn(anew);
    return 0;
  };
  const moveTo = (reached: number) => {
    count('sent', reached - offset);
    offset = reached;
  };
  const free = size > largeLayer ? await to.line.slotForLarge() : undefined;
  await lasting(
    async () => {
      const from = offset === 0 ? 0 : await keptOf();
      moveTo(from);
      const read = async function* () {
        // a login that is refused makes it begin again
        moveTo(from);
        for await (const chunk of after(bundle.open(digest), from)) {
          moveTo(offset + chunk.length);
          yield chunk;
        }
      };
      if (from === size) return;
      const headers = { 'content-range': `${from}-${size - 1}` };
      const body = { length: size - from, read };
      const put = await ask({ method: 'PATCH', body, type: 'application/octet-stream', headers }, at);
      if (put.status !== 202) throw refusedBy(put);
      at = uploadIn(put, at);
    },
    () => offset,
  ).finally(free);
  const [pathname = '', query = ''] = at.split('?');
  const ended = new URLSearchParams(query);
  ended.set('digest', digest);
  const put = await lasting(() => ask({ method: 'PUT' }, `${pathname}?${ended.toString()}`));
  if (put.status !== 201) throw refusedBy(put);
}

/** The registry chooses the URL of an upload, but on the same host: the login is only for that. */
function uploadIn({ headers: { location } }: RegistryResponse, before?: string): string {
  if (location === undefined) {
    if (before !== undefined) return before;
    throw new Verdict('corrupt', 'no location for an upload');
  }
  const { pathname, search } = new URL(location, 'http://registry');
  return `${pathname}${search}`;
}

/** The bytes from an offset on. */
async function* after(content: AsyncIterable<Buffer>, offset: number): AsyncIterable<Buffer> {
  let skipped = 0;
  for await (const chunk of content) {
    const from = Math.min(chunk.length, offset - skipped);
    skipped += from;
    if (from < chunk.length) yield chunk.subarray(from);
  }
}

async function pushManifest(
  bundle: Pick<Bundle, 'open'>,
  { digest, mediaType }: ImagePart,
  reference: string,
  to: Target,
): Promise<void> {
  await putManifest(await buffer(bundle.open(digest)), mediaType ?? manifestType, reference, to);
}

const isFor = (arch: ImagePart['arch'], { architecture, os }: Tagged['platform']): boolean =>
  os === 'linux' && architecture === arch;

/**
 * One name for the images of several architectures.
 * @param others those that the name has already for other platforms: nodes may depend on them
 */
async function pushIndex(parts: readonly ImagePart[], others: readonly Tagged[], tag: string, to: Target): Promise<void> {
  const own = parts.map(({ digest, size, mediaType = manifestType, arch }) => ({
    ...{ mediaType, digest, size },
    platform: { architecture: arch, os: 'linux' },
  }));
  const index = { schemaVersion: 2, mediaType: indexType, manifests: [...others, ...own] };
  await putManifest(Buffer.from(JSON.stringify(index)), indexType, tag, to);
}

async function putManifest(body: Buffer, type: string, reference: string, to: Target): Promise<void> {
  const path = `/v2/${to.repository}/manifests/${reference}`;
  // a project may refuse to write a tag again, even with the same content
  const held = await whileCut(to)(() => to.ask({ method: 'HEAD', headers: { accept: type } }, path));
  const digest = `sha256:${createHash('sha256').update(body).digest('hex')}`;
  if (held.status === 200 && held.headers['docker-content-digest'] === digest) {
    to.count('present', body.length);
    return;
  }
  const put = await whileCut(to)(() => to.ask({ method: 'PUT', body, type }, path));
  if (put.status !== 201) throw refusedBy(put);
  to.count('sent', body.length);
}

/**
 * Tries something again while the line is cut or the registry is overloaded, until nothing was reached for too long.
 * @param reached how far the work has come; each step forward gives it the whole time again
 */
const whileCut =
  ({ signal, line, patienceMs = patience }: Target) =>
  async <T>(work: () => Promise<T>, reached: () => number = () => 0): Promise<T> => {
    let since = performance.now();
    let last = reached();
    for (let pause = 250; ; pause = Math.min(2 * pause, 10_000)) {
      try {
        return await work();
      } catch (error) {
        signal.throwIfAborted();
        if (reached() > last) [last, since, pause] = [reached(), performance.now(), 250];
        const isAnswer = error instanceof Verdict && error.outcome !== 'unreachable';
        if (isAnswer || !line.hasWorked || performance.now() - since > patienceMs) throw error;
        await sleep(Math.min(pause, patienceMs / 10), undefined, { signal });
      }
    }
  };
