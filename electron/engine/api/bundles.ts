import { setTimeout as sleep } from 'node:timers/promises';
import type { bundles } from '../../../shared/contract/bundles.ts';
import type { EngineApi, Output } from '../../../shared/contract/engine-api.ts';
import { inspectBundle, signatureProblems, signersOf, verifyBundle } from '../use-cases/bundles.ts';
import { Feed, progressStream } from './feed.ts';

type Verified = Output<'bundles.verify'>;

export const bundleCalls = (): Pick<EngineApi<AbortSignal>, keyof typeof bundles> => ({
  'bundles.open': async ({ path }, signal) => {
    const { manifest, digest } = await inspectBundle(path, signal);
    return { ...manifest, manifest, digest };
  },
  'bundles.signers': async ({ path }, signal) => signersOf(await inspectBundle(path, signal)),
  'bundles.signatureProblems': async ({ path, practice }, signal) =>
    signatureProblems(await inspectBundle(path, signal), practice),
  'bundles.verify': ({ path }, signal) => {
    const verify = async (onProgress: (progress: Verified) => void, abort: AbortSignal) => {
      await verifyBundle(path, { onProgress }, abort);
    };
    return paced(progressStream(verify, signal, Feed.ofLatest<Verified>()));
  },
});

/** Progress is shown to people, for whom ten updates a second are enough. */
async function* paced<T>(items: AsyncIterable<T>): AsyncGenerator<T, undefined> {
  for await (const item of items) {
    yield item;
    await sleep(100);
  }
}
