import { beforeEach, describe, expect, it } from 'vitest';
import type { ImagesResource } from '../../../shared/plan/resources/images.ts';
import type { Resource } from '../../../shared/plan/resources/resource.ts';
import { reconcile } from './reconcile.ts';
import { observeAll } from './observe.ts';
import { type ReconcileFixture, createReconcileFixture, sha256 } from './reconciling.fixture.ts';

let node: ReconcileFixture['node'];
let context: ReconcileFixture['context'];
let blob: ReconcileFixture['blob'];
let states: ReconcileFixture['states'];
beforeEach(() => {
  ({ node, context, blob, states } = createReconcileFixture());
});

describe('images', () => {
  const image = (name: string, layers: readonly string[]): ImagesResource['images'][number] => {
    const digests = layers.map((layer) => blob(layer));
    return { name, digest: blob(JSON.stringify({ schemaVersion: 2, layers: digests, name })), blobs: digests };
  };
  const simulateImport = (images: readonly ImagesResource['images'][number][]) => {
    const ask = node.request.bind(node);
    node.request = async (requests, signal) => {
      const result = await ask(requests, signal);
      if (requests.some((a) => a.verb === 'import'))
        for (const { name, digest } of images) node.images.set(name, { digest, pinned: true });
      return result;
    };
  };

  it('that are missing are imported in one archive without the blobs that containerd has; present images are only pinned', async () => {
    const [pinnedImage, unpinnedImage, missing, outdated] = [
      image('r/a:1', ['base']),
      image('r/b:1', ['b']),
      image('r/c:1', ['base', 'c']),
      image('r/d:2', ['d']),
    ];
    node.images
      .set('r/a:1', { digest: pinnedImage.digest, pinned: true })
      .set('r/b:1', { digest: unpinnedImage.digest, pinned: false });
    node.images.set('r/d:2', { digest: sha256('an older one'), pinned: true });
    node.content.add(sha256('base'));
    simulateImport([missing, outdated]);
    const resource: Resource = { kind: 'images', images: [pinnedImage, unpinnedImage, missing, outdated] };
    expect((await observeAll([resource], context))[0]?.detail.map((d) => `${d.aspect} ${d.found}`)).toEqual([
      'r/b:1 unpinned',
      'r/c:1 missing',
      'r/d:2 other',
    ]);
    expect(await reconcile([resource], context)).toBe('changed');
    const [archive = Buffer.alloc(0)] = node.imported;
    const entries = new Set(archive.toString('latin1').match(/blobs\/sha256\/[0-9a-f]{64}/g));
    expect([...entries].sort()).toEqual(
      [missing.digest, sha256('c'), outdated.digest, sha256('d')].map((d) => `blobs/${d.replace(':', '/')}`).sort(),
    );
    expect(node.images.get('r/b:1')?.pinned).toBe(true);
    expect(await states([resource])).toEqual(['satisfied']);
  });

  it('that were relayed to the host pass a shared layer to containerd only once', async () => {
    const images = [image('r/a:1', ['base', 'a']), image('r/b:1', ['base', 'b'])];
    simulateImport(images);
    const blobDeliveries = { waitForBlobs: () => Promise.resolve({ from: 'store' } as const) };
    expect(await reconcile([{ kind: 'images', images }], { ...context, blobDeliveries })).toBe('changed');
    const entry = `blobs/${sha256('base').replace(':', '/')}`;
    expect(node.imported.map((archive) => archive.includes(entry))).toEqual([true, false]);
  });
});
