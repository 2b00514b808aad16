import { readReference, referenceName } from '../../../shared/bundle/reference.ts';
import type { ImagePart } from '../../../shared/model/bundle.ts';
import { authority } from '../../../shared/components/registry/external/definition.ts';
import { pushBundleImages } from '../../engine/use-cases/images.ts';
import { missing, wrongValue } from '../arguments.ts';
import { exit } from '../exit.ts';
import { jsonLine } from '../json-lines.ts';
import { openSession } from '../session.ts';
import { progressLine } from './bundle-progress.ts';
import type { Command } from './command.ts';

const words = {
  en: {
    pushing: 'pushing',
    pushed: (images: number, registry: string, sent: string, present: string) =>
      `${images} images are in ${registry}; ${sent} MB sent, ${present} MB were there already.`,
  },
  zh: {
    pushing: '正在推送',
    pushed: (images: number, registry: string, sent: string, present: string) =>
      `${images} 个镜像已在 ${registry} 中；发送 ${sent} MB，已有 ${present} MB。`,
  },
};

/** `barque images push`: puts the images of a bundle into the registry of the spec. */
export const imagesPush: Command = async ({ arguments: given, console, signal }) => {
  if (given.bundle === undefined) throw missing('-b BUNDLE', '-b 离线包');
  const session = await openSession(given, console, true, signal);
  const say = words[console.language];
  const progress = progressLine(say.pushing, given.json, console);
  const select = (images: readonly ImagePart[]) => chosen(images, given.image);
  const request = { bundle: given.bundle, allowUnsigned: given['allow-unsigned'], select, onProgress: progress.at };
  const result = await pushBundleImages(session, request, signal).finally(progress.end);
  if (result === undefined) throw missing('registry.kind: external, in the spec', '配置中的 registry.kind: external');
  const { registry, pushed } = result;
  const megabytes = (bytes: number) => (bytes / 1e6).toFixed(1);
  const place = `${authority(registry)}/${registry.project}`;
  if (given.json) console.print(jsonLine({ type: 'pushed', ...pushed }));
  else console.print(`${say.pushed(pushed.images, place, megabytes(pushed.sent), megabytes(pushed.present))}\n`);
  return exit.success;
};

/** The images with these names, or all of them. @throws {ProblemError} if the bundle lacks one */
function chosen(images: readonly ImagePart[], names: readonly string[]): readonly ImagePart[] {
  if (names.length === 0) return images;
  const wanted = names.map((name) => {
    const reference = readReference(name);
    const full = reference && referenceName(reference);
    if (!images.some((image) => image.name === full))
      throw wrongValue(`--image ${name}`, [...new Set(images.map((image) => image.name))].join(' | '));
    return full;
  });
  return images.filter(({ name }) => wanted.includes(name));
}
