import { setTimeout as sleep } from 'node:timers/promises';
import type { bundles } from '../../../shared/contract/bundles.ts';
import type { EngineApi, Output } from '../../../shared/contract/engine-api.ts';
import { inspectBundle, signatureProblems, listSigners, verifyBundle } from '../use-cases/bundles.ts';
import { Feed, progressStream } from './feed.ts';

type VerifyProgress = Output<'bundles.verify'>;

/** The engine's `bundles.*` calls: read a bundle (the offline archive of images and binaries) and verify it. */
export const bundleCalls = (): Pick<EngineApi<AbortSignal>, keyof typeof bundles> => ({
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
});

/** Throttles a progress stream to ten updates a second, which is enough for the UI. */
async function* throttle<T>(items: AsyncIterable<T>): AsyncGenerator<T, undefined> {
  for await (const item of items) {
    yield item;
    await sleep(100);
  }
}
