import { warning } from '../../../shared/preflight/check.ts';
import { addOnIds, networkChoices, networkIds } from '../../../shared/components/chosen.ts';
import { defaultVersion } from '../../../shared/catalog/releases.ts';
import { archesOf, systemsOf } from '../../../shared/needs/inventory.ts';
import { forKernels, packagesFor } from '../../../shared/bundle/os-packages.ts';
import { systems as known } from '../../../shared/catalog/systems/all.ts';
import { readRepository } from '../../../shared/catalog/systems/repository.ts';
import type { Inventory } from '../../../shared/model/inventory.ts';
import { type Arch, arch } from '../../../shared/model/scalars.ts';
import { buildBundle, type BuildRequest, prepareBuild } from '../../engine/use-cases/build-bundle.ts';
import { readInventory } from '../../engine/use-cases/probe.ts';
import type { Console } from '../console.ts';
import { warnOfEndOfLife } from '../end-of-life.ts';
import { exit, type Exit } from '../exit.ts';
import { missing, wrongValue } from '../arguments.ts';
import { type BundleArguments, sizeOf } from './bundle-arguments.ts';
import { progressLine } from './bundle-progress.ts';
import { jsonLine } from '../json-lines.ts';

const words = {
  en: {
    resolve: 'Finding the images …',
    fetch: 'downloading',
    write: 'writing',
    built: (parts: number, fetched: string, present: string) =>
      `${parts} parts; ${fetched} MB downloaded, ${present} MB were in the cache.`,
    kinds: { manifest: 'Manifest', chart: 'Chart', file: 'File' },
    images: (count: number) => (count === 1 ? ', 1 image' : `, ${count} images`),
  },
  zh: {
    resolve: '正在查找镜像……',
    fetch: '正在下载',
    write: '正在写入',
    built: (parts: number, fetched: string, present: string) => `${parts} 个部件；下载 ${fetched} MB，已有 ${present} MB。`,
    kinds: { manifest: '清单', chart: 'Chart', file: '文件' },
    images: (count: number) => `，${count} 个镜像`,
  },
};

/**
 * `barque bundle build`: downloads everything, verifies it and writes it into one file. An interrupted build continues where it
 * stopped.
 */
export async function build(given: BundleArguments, console: Console, signal: AbortSignal): Promise<Exit> {
  const say = words[console.language];
  const inventory = given.for === undefined ? undefined : await readInventory(given.for);
  const { kubernetes = defaultVersion, out, network: wanted, arch: machines = 'amd64', ...rest } = completed(given, inventory);
  if (out === undefined) throw missing('-o FILE', '-o 文件');
  // the first release's `none`: of use only if the pod network is among the images or files that are added
  const named = wanted === 'none' && (given.image ?? given.file) !== undefined ? 'manifest' : wanted;
  const network = named === undefined ? networkChoices[0].id : networkIds.find((id) => id === named);
  if (network === undefined) throw wrongValue(`--network ${wanted ?? ''}`, networkIds.join(' | '));
  if (wanted === 'manifest' && given.file === undefined) throw missing('--file MANIFEST', '--file 清单');
  const addOns = given['add-on'] ?? [];
  const unknown = addOns.find((name) => !addOnIds.some((id) => id === name));
  if (unknown !== undefined) throw wrongValue(`--add-on ${unknown}`, addOnIds.join(' | '));
  const request: BuildRequest = {
    kubernetes: kubernetes.replace(/^v/, ''),
    from: given.from?.replace(/^v/, ''),
    network,
    addOns,
    alone: given.alone,
    archs: listOf(machines).map(archOf),
    hosts: inventory?.hosts,
    images: given.image ?? [],
    charts: given.chart ?? [],
    files: given.file ?? [],
    registry: given.registry,
    packages: listOf(rest.package),
    systems: packageSources(rest),
    mirrors: given.mirror ?? [],
    programSums: given['program-sha256'],
    logins: given.credentials === undefined ? undefined : { file: given.credentials },
    cache: given.cache,
    parallel: given.parallel === undefined ? undefined : parallelOf(given.parallel),
    out,
    split: given.split === undefined ? undefined : sizeOf(given.split),
    key: given.key,
  };
  const prepared = await prepareBuild(request);
  if (!given.alone) warnOfEndOfLife(console, kubernetes);
  let shown = progressLine(say.fetch, given.json, console);
  try {
    const built = await buildBundle(
      prepared,
      {
        stage: (stage) => {
          shown.end();
          if (stage !== 'resolve') shown = progressLine(say[stage], given.json, console);
          else if (!given.json) console.print(`${say.resolve}\n`);
        },
        progress: (progress) => shown.at(progress),
      },
      signal,
    );
    shown.end();
    const megabytes = (bytes: number) => (bytes / 1e6).toFixed(1);
    if (given.json) {
      console.print(jsonLine({ type: 'built', ...built }));
      return exit.success;
    }
    const contents = built.contents.flatMap(({ kind, name, images }) => [
      `${say.kinds[kind]} ${name}${kind === 'file' ? '' : say.images(images.length)}`,
      ...images.map((image) => `  ${image}`),
    ]);
    const total = say.built(built.parts, megabytes(built.fetched), megabytes(built.present));
    console.print(`${[...contents, total, ...built.files].join('\n')}\n`);
    console.warnings(built.doubts.map((doubt) => ({ check: 'bundle', ...warning(doubt) })));
    return exit.success;
  } finally {
    shown.end();
  }
}

/** Takes missing options from the site's inventory: version, architectures, and the systems for packages. */
function completed(given: BundleArguments, inventory: Inventory | undefined): BundleArguments {
  if (inventory === undefined) return given;
  const { kubernetes, network, packages, hosts } = inventory;
  const named = forKernels(given.package === undefined ? packages : listOf(given.package), hosts).join(',');
  const systems = systemsOf(hosts).join(',');
  const site = { kubernetes, network, arch: archesOf(hosts).join(',') };
  return named === '' ? { ...site, ...given } : { ...site, os: systems, ...given, package: named };
}

const listOf = (text: string | undefined): string[] => (text ?? '').split(',').filter((one) => one !== '');

function archOf(text: string): Arch {
  const { data } = arch.safeParse(text);
  if (data === undefined) throw wrongValue(`--arch ${text}`, arch.options.join(' | '));
  return data;
}

function parallelOf(text: string): number {
  const parallel = Number(text);
  if (!Number.isInteger(parallel) || parallel < 1 || parallel > 64)
    throw wrongValue(`--parallel ${text}`, { en: 'a number from 1 to 64', zh: '1 到 64 的数' });
  return parallel;
}

/** Where each system gets its packages. Refuses options that do not fit together. */
function packageSources(
  given: Pick<BundleArguments, 'os' | 'package' | 'repository' | 'repository-keys' | 'iso-sha256'>,
): BuildRequest['systems'] {
  const names = listOf(given.package);
  const systems = listOf(given.os);
  if (systems.length === 0 && names.length === 0) return [];
  if (systems.length === 0) throw missing('--os SYSTEM (for --package)', '--os 系统（与 --package 一起使用）');
  if (names.length === 0) throw missing('--package NAME (for --os)', '--package 名称（与 --os 一起使用）');
  const own = pairs(given.repository ?? []);
  const keys = new Map(pairs(given['repository-keys'] ?? []));
  return systems.flatMap((os) => {
    if (packagesFor(names, os).length === 0) return [];
    const texts = own.filter(([system]) => system === os).map(([, text]) => text);
    const named = texts.map((text) => {
      const repository = readRepository(text);
      if (!repository) throw wrongValue(`--repository ${os}=${text}`, '"deb URL SUITE COMPONENT..." | "rpm URL" | FILE.iso');
      return repository;
    });
    const repositories = named.length > 0 ? named : (known[os]?.repositories ?? []);
    const file = keys.get(os);
    if (repositories.length === 0) throw missing(`--repository ${os}=ADDRESS`, `--repository ${os}=地址`);
    // whether an ISO image is signed or has a known checksum is found out when it is read
    if (file === undefined && repositories.some(({ kind }) => kind !== 'iso'))
      throw missing(`--repository-keys ${os}=FILE`, `--repository-keys ${os}=文件`);
    return [{ system: os, repositories: texts, keys: file, isoSums: given['iso-sha256'] }];
  });
}

const pairs = (texts: readonly string[]): [string, string][] =>
  texts.map((text) => {
    const at = text.indexOf('=');
    if (at < 1) throw wrongValue(text, { en: 'SYSTEM=VALUE, such as debian12=FILE', zh: '系统=值，例如 debian12=文件' });
    return [text.slice(0, at), text.slice(at + 1)];
  });
