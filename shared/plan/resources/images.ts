import { commandLine } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';
import { blobFile } from './script.ts';

/** Images in containerd's `k8s.io` namespace, unpacked and pinned. */
export interface ImagesResource {
  readonly kind: 'images';
  readonly images: readonly { readonly name: string; readonly digest: string; readonly blobs: readonly string[] }[];
  /** Image names or repositories to unpin, except for `images`, so that the kubelet can garbage-collect them. */
  readonly supersedes?: readonly string[];
}

/** Sums the image counts in resource names: `subject` below names each resource by its count, such as `(3)`. */
const countImages = (names: readonly string[]): number =>
  names.reduce((sum, count) => sum + Number(/\d+/.exec(count)?.[0] ?? 0), 0);

export const images: ResourceKind<ImagesResource> = {
  subject: (resource) => `(${resource.images.length})`,
  label: { en: 'images', zh: '镜像' },
  format: (resource) => `images ${resource.images.map((image) => image.name).join(' ')}`,
  action: {
    en: (names) => `imports ${countImages(names)} image${countImages(names) === 1 ? '' : 's'} into containerd`,
    zh: (names) => `将 ${countImages(names)} 个镜像导入 containerd`,
  },
  undoHint: { en: "Deleting containerd's directory removes the images.", zh: '镜像随 containerd 的目录一并删除。' },
  chineseTerms: { pinned: '已固定', unpinned: '未固定' },
  // `import_image` is a shell function of the runbook's script
  shell: (resource) =>
    resource.images
      .map(({ name, digest, blobs }) => `import_image ${commandLine([name, blobFile(digest), ...blobs.map(blobFile)])}`)
      .join('\n'),
};
