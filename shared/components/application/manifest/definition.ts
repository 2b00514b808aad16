import { z } from 'zod';
import { as } from '../../../model/format.ts';
import { partName } from '../../../model/scalars.ts';
import { addedImages, application } from '../application.ts';
import { fromManifest } from '../from-manifest.ts';

/** Kubernetes objects from a file in the bundle, applied as they are. */
export const manifest = application({
  id: 'manifest',
  schema: z.strictObject({
    kind: z.literal('manifest'),
    file: partName,
    /** Images that it needs, beside those that it names. Without a default, so that recorded specs stay equal. */
    images: z.array(z.string(), as('list')).optional(),
    pull: z.boolean().optional(),
  }),
  name: { en: 'A manifest', zh: '资源清单' },
  fields: {
    file: { label: { en: 'Its file in the package', zh: '离线包中的清单文件名' } },
    images: { label: { en: 'Images', zh: '镜像' } },
  },
  images: [],
  steps: [],
  with: ({ file, images = [], pull }) => {
    const part = fromManifest({ file, pull, changes: () => [] });
    return { ...part, images: (bundle) => [...part.images(bundle), ...(pull === true ? [] : addedImages(bundle, images))] };
  },
});
