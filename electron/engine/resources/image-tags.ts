import { ctr } from '../../../shared/model/host-layout.ts';
import type { ImageTagsResource } from '../../../shared/plan/resources/image-tags.ts';
import { runMutatingCommand } from '../node/verbs.ts';
import { type BatchedHandler, differs, type DiffInput } from './kind.ts';

const digestOf = (image: string, { layout, observed }: DiffInput): string =>
  observed.images.get(layout.containerdSocket)?.find(({ name }) => name === image)?.digest ?? 'missing';

export const imageTags: BatchedHandler<ImageTagsResource> = {
  probes: ({ tags }, { containerdSocket: socket }) => ({ images: tags.map(({ name }) => ({ socket, prefix: name })) }),
  differences: ({ tags }, current) => tags.flatMap(({ name, digest }) => differs(name, digestOf(name, current), digest)),
  // a local tag would inherit the labels of its source, and so be pinned
  changes: ({ tags }, current) =>
    tags
      .filter(({ name, digest }) => digestOf(name, current) !== digest)
      .map(({ source, name }) =>
        runMutatingCommand(ctr(current.layout, 'images', 'tag', '--local=false', '--force', source, name)),
      ),
};
