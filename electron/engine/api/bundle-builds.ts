import { setTimeout as sleep } from 'node:timers/promises';
import type { EngineApi } from '../../../shared/contract/engine-api.ts';
import type { BuildProgress, bundleBuilds } from '../../../shared/contract/bundle-builds.ts';
import { distrustKey, trustedKeys, trustedKeysFile, trustKeys } from '../bundle/signature/trust.ts';
import { addSignature, makeKeys, trustKeyFile } from '../use-cases/bundles.ts';
import type { EngineState } from './engine-state.ts';
import { Feed } from './feed.ts';
import { BundleBuilder } from './bundle-builder.ts';

/** Progress is shown to people, for whom ten updates a second are enough. */
const pauseMs = 100;

export function bundleBuildCalls({
  config,
  closing,
  runs,
}: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof bundleBuilds> {
  const maker = new BundleBuilder(config);
  closing.push(() => maker.cancel());
  return {
    'making.start': async (request) => {
      await maker.start(request);
      runs.during(maker.work);
      return {};
    },
    'making.follow': (_, signal) => follow(maker, signal),
    'making.cancel': async () => {
      await maker.cancel();
      return {};
    },
    'making.login': ({ host, login }) => {
      maker.logins.set(host, login);
      return Promise.resolve({});
    },
    'making.forgetLogin': ({ host }) => {
      maker.logins.delete(host);
      return Promise.resolve({});
    },
    'making.logins': () => Promise.resolve([...maker.logins.keys()].sort()),
    'keys.make': async ({ path }) => {
      const { publicKey, files } = await makeKeys(path);
      return { publicKey, files: [...files] };
    },
    'keys.sign': async ({ path, key }, signal) => ({ signers: [...(await addSignature(path, key, signal)).signers] }),
    'keys.list': async () => ({ file: trustedKeysFile(), keys: [...(await trustedKeys())] }),
    'keys.trust': async ({ path }) => ({ added: [...(await trustKeyFile(path)).added] }),
    'keys.trustKey': async ({ key }) => {
      await trustKeys([key]);
      return {};
    },
    'keys.distrust': async ({ key }) => {
      await distrustKey(key);
      return {};
    },
  };
}

/** The present state, then the latest changes, until the build ends. */
async function* follow(maker: BundleBuilder, signal: AbortSignal): AsyncGenerator<BuildProgress, undefined> {
  const feed = Feed.ofLatest<BuildProgress>();
  const ended = new AbortController();
  const over = AbortSignal.any([signal, ended.signal]);
  const leave = maker.watch((now) => {
    feed.put(now);
    if (now.state !== 'going-on') ended.abort();
  });
  try {
    const now = await maker.latest();
    yield now;
    if (now.state !== 'going-on') return;
    const until = new Promise<void>((resolve) => over.addEventListener('abort', () => resolve(), { once: true }));
    for await (const item of Feed.during(feed, over.aborted ? Promise.resolve() : until)) {
      yield item;
      if (item.state === 'going-on') await sleep(pauseMs, undefined, { signal: over }).catch(() => undefined);
    }
  } finally {
    leave();
  }
}
