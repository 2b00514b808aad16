import { join } from 'node:path';
import { z } from 'zod';
import { type BuildProgress, buildProgress, type BundleRequest, bundleRequest } from '../../../shared/contract/bundle-builds.ts';
import { problem, type Problem, ProblemError } from '../../../shared/problems/problem.ts';
import type { BuildOptions } from '../bundle/build/build.ts';
import type { Login } from '../bundle/fetch/credentials.ts';
import { publicKeyOf } from '../bundle/signature/keys.ts';
import { makeDirectory, readJson, writeDurably } from '../util/durable-file.ts';
import { buildBundle, prepareBuild } from '../use-cases/build-bundle.ts';
import { verifyBundle } from '../use-cases/bundles.ts';
import { Rate } from './rate.ts';

const kept = z.strictObject({
  /** v2 may have `programSums` in its order, and has the build's summary. */
  schema: z.enum(['barque-making/v1', 'barque-making/v2']),
  order: bundleRequest,
  /** Absent if it was interrupted. */
  end: buildProgress.pick({ state: true, built: true, problems: true }).optional(),
});

const nothing: BuildProgress = { state: 'none', done: 0, total: 0, rate: 0, problems: [] };

/** Builds bundles, one at a time, and remembers the latest request, so that an interrupted build can be continued. */
export class BundleBuilder {
  readonly logins = new Map<string, Login>();
  readonly #file: string;
  readonly #dir: string;
  readonly #watchers = new Set<(making: BuildProgress) => void>();
  #now: BuildProgress | undefined;
  #abort = new AbortController();
  #work: Promise<void> = Promise.resolve();

  /** @param config the directory of the application's settings */
  constructor(config: string) {
    this.#dir = config;
    this.#file = join(config, 'package-order.json');
  }

  /** Ends with the present build, and never fails. */
  get work(): Promise<void> {
    return this.#work;
  }

  /** Starts a build. @throws {ProblemError} `build.going-on`, or whatever is wrong with the request */
  async start(request: BundleRequest): Promise<void> {
    if (this.#now?.state === 'going-on') throw new ProblemError(problem('build.going-on', { path: this.#now.order?.out ?? '' }));
    const before = this.#now;
    const abort = (this.#abort = new AbortController());
    this.#tell({ ...nothing, state: 'going-on', order: request, stage: 'resolve' });
    try {
      const build = await prepareBuild({ ...request, logins: this.logins });
      await this.#keep(request, undefined);
      this.#work = this.#make(request, build, abort.signal);
    } catch (error) {
      this.#tell(before ?? nothing);
      throw error;
    }
  }

  async #make(request: BundleRequest, build: BuildOptions, signal: AbortSignal): Promise<void> {
    const rate = new Rate(() => performance.now());
    const at = (stage: NonNullable<BuildProgress['stage']>) => {
      rate.begin();
      this.#tell({ ...nothing, state: 'going-on', order: request, stage });
    };
    const progress = ({ done, total }: { readonly done: number; readonly total: number }) =>
      this.#now && this.#tell({ ...this.#now, done, total, ...rate.at(done, total) });
    let end: BuildProgress;
    try {
      const built = await buildBundle(build, { stage: at, progress }, signal);
      at('verify');
      await verifyBundle(built.files[0] ?? request.out, { onProgress: progress }, signal);
      const signer = build.key && publicKeyOf(build.key);
      end = {
        ...nothing,
        state: 'finished',
        order: request,
        built: { ...built, files: [...built.files], ...(signer && { signer }) },
      };
    } catch (error) {
      const problems: readonly Problem[] =
        error instanceof ProblemError ? error.problems : [problem('build.defect', { reason: String(error) })];
      end = signal.aborted
        ? { ...nothing, state: 'cancelled', order: request }
        : { ...nothing, state: 'failed', order: request, problems: [...problems] };
    }
    await this.#keep(request, end).catch(() => undefined);
    this.#tell(end);
  }

  /** The progress; a build of an engine that has ended is `interrupted`. */
  async latest(): Promise<BuildProgress> {
    if (this.#now) return this.#now;
    const found = await readJson(this.#file, kept).catch(() => undefined);
    if (!found) return nothing;
    return { ...nothing, state: 'interrupted', ...found.end, order: found.order };
  }

  /** Calls back with each change, until the returned function is called. */
  watch(told: (making: BuildProgress) => void): () => void {
    this.#watchers.add(told);
    return () => void this.#watchers.delete(told);
  }

  async cancel(): Promise<void> {
    this.#abort.abort();
    await this.#work;
  }

  #tell(now: BuildProgress): void {
    this.#now = now;
    for (const told of this.#watchers) told(now);
  }

  async #keep(request: BundleRequest, end: BuildProgress | undefined): Promise<void> {
    await makeDirectory(this.#dir);
    const { state, built, problems } = end ?? nothing;
    const content = { schema: 'barque-making/v2', order: request, ...(end && { end: { state, built, problems } }) };
    await writeDurably(this.#file, `${JSON.stringify(content)}\n`, 0o600);
  }
}
