import { parseImageReference, formatImageReference } from '../../../shared/bundle/reference.ts';
import type { ImagePart } from '../../../shared/model/bundle.ts';
import { registryHost } from '../../../shared/components/registry/external/definition.ts';
import { pushBundleImages } from '../../engine/use-cases/images.ts';
import { missingArgumentError, invalidValueError } from '../arguments.ts';
import { exit } from '../exit.ts';
import { jsonLine } from '../json-lines.ts';
import { openSession } from '../session.ts';
import { progressLine } from './bundle-progress.ts';
import type { Command } from './command.ts';

const messages = {
  en: {
    pushing: 'pushing',
    pushed: (images: number, registry: string, sent: string, present: string) =>
      `${images} images are in ${registry}; ${sent} MB sent, ${present} MB were already present.`,
  },
  zh: {
    pushing: '正在推送',
    pushed: (images: number, registry: string, sent: string, present: string) =>
      `${images} 个镜像已在 ${registry} 中；发送 ${sent} MB，已有 ${present} MB。`,
  },
};

/** `barque images push`: pushes the images of a bundle to the spec's registry. */
export const imagesPush: Command = async ({ arguments: args, console, signal }) => {
  if (args.bundle === undefined) throw missingArgumentError('-b BUNDLE', '-b 离线包');
  const session = await openSession(args, console, true, signal);
  const msg = messages[console.language];
  const progress = progressLine(msg.pushing, args.json, console);
  const select = (images: readonly ImagePart[]) => selectImages(images, args.image);
  const request = { bundle: args.bundle, allowUnsigned: args['allow-unsigned'], select, onProgress: progress.update };
  const result = await pushBundleImages(session, request, signal).finally(progress.end);
  if (result === undefined) throw missingArgumentError('registry.kind: external in the spec', '配置中的 registry.kind: external');
  const { registry, pushed } = result;
  const megabytes = (bytes: number) => (bytes / 1e6).toFixed(1);
  const destination = `${registryHost(registry)}/${registry.project}`;
  if (args.json) console.print(jsonLine({ type: 'pushed', ...pushed }));
  else console.print(`${msg.pushed(pushed.images, destination, megabytes(pushed.sent), megabytes(pushed.present))}\n`);
  return exit.success;
};

/** Selects the named images, or all of them. @throws {ProblemError} if one is missing from the bundle */
function selectImages(images: readonly ImagePart[], names: readonly string[]): readonly ImagePart[] {
  if (names.length === 0) return images;
  const wanted = names.map((name) => {
    const reference = parseImageReference(name);
    const full = reference && formatImageReference(reference);
    if (!images.some((image) => image.name === full))
      throw invalidValueError(`--image ${name}`, [...new Set(images.map((image) => image.name))].join(' | '));
    return full;
  });
  return images.filter(({ name }) => wanted.includes(name));
}
