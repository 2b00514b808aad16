import { setTimeout as sleep } from 'node:timers/promises';
import type { bundles } from '../../../shared/contract/bundles.ts';
import type { EngineApi, Output } from '../../../shared/contract/engine-api.ts';
import type { ImagePart } from '../../../shared/model/bundle.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import {
  copyBundle,
  inspectBundle,
  joinDelta,
  signatureProblems,
  listSigners,
  verifyBundle,
  writeDelta,
} from '../use-cases/bundles.ts';
import { pushBundleImages } from '../use-cases/images.ts';
import { parseSpecOrThrow } from '../workspace/spec-text.ts';
import type { EngineState } from './engine-state.ts';
import { Feed, progressStream } from './feed.ts';
import { prepareConnections } from './operator.ts';

type VerifyProgress = Output<'bundles.verify'>;

/** The engine's `bundles.*` calls: read a bundle (the offline archive of images and binaries), verify, repack and push it. */
export const bundleCalls = (engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof bundles> => ({
  'bundles.open': async ({ path }, signal) => {
    const { manifest, digest } = await inspectBundle(path, signal);
    return { ...manifest, manifest, digest };
  },
  'bundles.signers': async ({ path }, signal) => listSigners(await inspectBundle(path, signal)),
  'bundles.signatureProblems': async ({ path, practice }, signal) =>
    signatureProblems(await inspectBundle(path, signal), practice),
  'bundles.verify': ({ path }, signal) => {
    const verify = async (onProgress: (progress: VerifyProgress) => void, abort: AbortSignal) => {
      await verifyBundle(path, { onProgress }, abort);
    };
    return throttle(progressStream(verify, signal, Feed.ofLatest<VerifyProgress>()));
  },
  'bundles.write': ({ path, base, out, split }, signal) => {
    const write = async (emit: (item: Output<'bundles.write'>) => void, abort: AbortSignal) => {
      const options = { split, signal: abort, onProgress: (progress: VerifyProgress) => emit({ type: 'progress', ...progress }) };
      const written = base
        ? { delta: writeDelta, join: joinDelta }[base.to](path, base.path, out, options)
        : copyBundle(path, out, options);
      emit({ type: 'written', files: await written });
    };
    return throttle(progressStream(write, signal, Feed.ofLatest<Output<'bundles.write'>>()));
  },
  'bundles.push': ({ dir, spec, path, images, allowUnsigned }, signal) => {
    const push = async (emit: (item: Output<'bundles.push'>) => void, abort: AbortSignal) => {
      const workspace = await engine.clusters.get(dir);
      const refusal = new ProblemError(problem('engine.not-understood', { call: 'bundles.push', issues: ['spec'] }));
      // the registry of a practice cluster is simulated, and its address may be that of a real one
      if (workspace.cluster.practice) throw refusal;
      // no host is contacted, so none asks a question
      const connections = await prepareConnections(engine, workspace, () => undefined, abort);
      const select = (all: readonly ImagePart[]) => all.filter(({ name }) => images?.includes(name) ?? true);
      const onProgress = (progress: VerifyProgress) => emit({ type: 'progress', ...progress });
      const access = { ...connections, spec: parseSpecOrThrow(spec) };
      const result = await pushBundleImages(access, { bundle: path, allowUnsigned, select, onProgress }, abort);
      if (result === undefined) throw refusal;
      emit({ type: 'pushed', ...result.pushed });
    };
    return throttle(progressStream(push, signal, Feed.ofLatest<Output<'bundles.push'>>()));
  },
});

/** Throttles a progress stream to ten updates a second, which is enough for the UI. */
async function* throttle<T>(items: AsyncIterable<T>): AsyncGenerator<T, undefined> {
  for await (const item of items) {
    yield item;
    await sleep(100);
  }
}
