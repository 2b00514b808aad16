import { z } from 'zod';
import { partName } from '../../../model/scalars.ts';
import { application } from '../application.ts';
import { fromManifest } from '../from-manifest.ts';

/** Kubernetes objects from a file in the bundle, applied as they are. */
export const manifest = application({
  id: 'manifest',
  schema: z.strictObject({ kind: z.literal('manifest'), file: partName, pull: z.boolean().optional() }),
  name: { en: 'A manifest', zh: '资源清单' },
  fields: { file: { label: { en: 'Its file in the package', zh: '离线包中的清单文件名' } } },
  images: [],
  steps: [],
  with: ({ file, pull }) => fromManifest({ file, pull, changes: () => [] }),
});
