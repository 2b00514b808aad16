import { setTimeout as sleep } from 'node:timers/promises';
import type { bundles } from '../../../shared/contract/bundles.ts';
import type { EngineApi, Output } from '../../../shared/contract/engine-api.ts';
import { openBundle } from '../bundle/bundle.ts';
import { signatureFindings, trustedKeys } from '../bundle/signature/trust.ts';
import { verifyWhole } from '../bundle/verify-contents.ts';
import { Feed, telling } from './feed.ts';

type Verified = Output<'bundles.verify'>;

export const bundleCalls = (): Pick<EngineApi<AbortSignal>, keyof typeof bundles> => ({
  'bundles.open': async ({ path }, signal) => {
    const bundle = await openBundle(path, signal);
    await bundle.close();
    return { ...bundle.manifest, manifest: bundle.manifest, digest: bundle.digest };
  },
  'bundles.signers': async ({ path }, signal) => {
    const bundle = await openBundle(path, signal);
    await bundle.close();
    const trusted = await trustedKeys();
    return bundle.signers.map((key) => ({ key, trusted: trusted.includes(key) }));
  },
  'bundles.signatureProblems': async ({ path, practice }, signal) => {
    const bundle = await openBundle(path, signal);
    await bundle.close();
    return (await signatureFindings(bundle, practice)).map(({ problem }) => problem);
  },
  'bundles.verify': ({ path }, signal) =>
    paced(
      telling<Verified>(
        async (put, abort) => {
          const bundle = await openBundle(path, abort);
          try {
            await verifyWhole(bundle, { signal: abort, onProgress: put });
          } finally {
            await bundle.close();
          }
        },
        signal,
        Feed.ofLatest(),
      ),
    ),
});

/** Progress is shown to people, for whom ten updates a second are enough. */
async function* paced<T>(items: AsyncIterable<T>): AsyncGenerator<T, undefined> {
  for await (const item of items) {
    yield item;
    await sleep(100);
  }
}
