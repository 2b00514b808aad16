import { XMLParser } from 'fast-xml-parser';
import { z } from 'zod';
import { digest } from '../../model/scalars.ts';
import { isPlainPath } from './debian.ts';
import type { Capability, Relation, RepositoryPackage } from './resolve.ts';

// Facts: createrepo_c's repomd.xml and primary.xml, https://rpm-software-management.github.io/rpm/manual/dependencies.html

/**
 * A parser that gives repeated and single elements in the same form; attribute names begin with `@`, and only XML's own entities
 * are expanded.
 */
const parser = (several: readonly string[]) =>
  new XMLParser({
    ignoreAttributes: false,
    attributeNamePrefix: '@',
    parseTagValue: false,
    parseAttributeValue: false,
    isArray: (name) => several.includes(name),
  });

const checksum = z.object({ '#text': z.string(), '@type': z.string() });
const location = z.object({ '@href': z.string() });
const numberIn = z.coerce.number().optional();
const repomd = z.object({
  repomd: z.object({ data: z.array(z.object({ '@type': z.string(), checksum, location, size: numberIn, timestamp: numberIn })) }),
});

/** Where primary.xml lies below the repository, its digest, and when it was made, in ms since the epoch; undefined where repomd.xml does not say so. */
export function primaryOf(
  xml: string,
):
  | { readonly path: string; readonly digest: string; readonly size: number | undefined; readonly made: number | undefined }
  | undefined {
  const { data } = repomd.safeParse(parser(['data']).parse(xml));
  const found = data?.repomd.data.find((one) => one['@type'] === 'primary');
  const of = digest.safeParse(`sha256:${found?.checksum['#text'] ?? ''}`).data;
  const path = found?.location['@href'] ?? '';
  return of !== undefined && isPlainPath(path)
    ? { path, digest: of, size: found?.size, made: found?.timestamp && found.timestamp * 1000 }
    : undefined;
}

const entry = z.object({
  '@name': z.string(),
  '@flags': z.string().optional(),
  '@epoch': z.string().optional(),
  '@ver': z.string().optional(),
  '@rel': z.string().optional(),
});
const entries = z
  .object({ 'rpm:entry': z.array(entry) })
  .optional()
  .catch(undefined);
const rpmPackage = z.object({
  name: z.string(),
  arch: z.string(),
  version: z.object({ '@epoch': z.string(), '@ver': z.string(), '@rel': z.string() }),
  checksum,
  size: z.object({ '@package': z.string().regex(/^\d{1,15}$/) }),
  location,
  format: z.object({
    'rpm:license': z.string().optional(),
    'rpm:provides': entries,
    'rpm:requires': entries,
    file: z.array(z.union([z.string(), z.object({ '#text': z.string() })])).optional(),
  }),
});
const element = z.object({ package: rpmPackage });

const archs: Readonly<Record<string, RepositoryPackage['arch']>> = { x86_64: 'amd64', aarch64: 'arm64', noarch: 'any' };
const relations: Readonly<Record<string, Relation>> = { LT: '<', LE: '<=', EQ: '=', GE: '>=', GT: '>' };

/**
 * What every installation has, and with it whatever these need: another build of glibc would require its own language packs, which differ between
 * hosts.
 */
const always: ReadonlySet<string> = new Set([
  ...['basesystem', 'bash', 'coreutils', 'filesystem', 'glibc', 'glibc-common', 'rpm', 'setup', 'systemd'],
]);

const endTag = '</package>';
/** The most characters that describe one package. */
const largestElement = 64 * 1024 ** 2;
/** A kernel lists tens of thousands of symbols, for modules. Those need the kernel that the host runs, not one from a bundle. */
const kernelSymbol = /<rpm:entry name="(?:kernel|ksym)\([^<>]*\/>\s*/g;

/**
 * Reads a primary.xml from consecutive pieces of its text, holding only one package at a time. Each call returns the packages that end in
 * its piece, without those of other architectures or without a SHA-256. @throws if it is not XML
 */
export function rpmPackageReader(): (piece: string) => RepositoryPackage[] {
  const xml = parser(['rpm:entry', 'file']);
  let held = '';
  /** May be the beginning of an end tag. */
  let tail = '';
  return (piece) => {
    const ended = `${tail}${piece}`.split(endTag);
    const rest = ended.pop() ?? '';
    const packages = ended.flatMap((end) => {
      const text = `${held}${end}${endTag}`;
      held = '';
      const start = text.search(/<package[\s>]/);
      const { data } = element.safeParse(start < 0 ? undefined : xml.parse(text.slice(start).replace(kernelSymbol, '')));
      return (data && packageOf(data.package)) ?? [];
    });
    held += rest.slice(0, -endTag.length);
    tail = rest.slice(-endTag.length);
    if (held.length > largestElement) throw new SyntaxError('a package without an end');
    return packages;
  };
}

function packageOf(read: z.infer<typeof rpmPackage>): RepositoryPackage | undefined {
  const arch = archs[read.arch];
  const of = digest.safeParse(`sha256:${read.checksum['#text']}`).data;
  if (typeof arch !== 'string' || of === undefined || !isPlainPath(read.location['@href'])) return undefined;
  const files = (read.format.file ?? []).map((file) => (typeof file === 'string' ? file : file['#text']));
  // the extra modules are requested for one kernel, by their full name
  const fullName = read.name.endsWith('-modules-extra')
    ? [`${read.name}-${read.version['@ver']}-${read.version['@rel']}.${read.arch}`]
    : [];
  return {
    name: read.name,
    version: evr(read.version) ?? '',
    arch,
    path: read.location['@href'],
    digest: of,
    size: Number(read.size['@package']),
    licence: read.format['rpm:license'],
    provides: [
      ...(read.format['rpm:provides']?.['rpm:entry'] ?? []).map(capability),
      ...[...files, ...fullName].map((name) => ({ name })),
    ],
    requires: (read.format['rpm:requires']?.['rpm:entry'] ?? [])
      // what rpm itself can do, and conditions, which depend on what is installed
      .filter(({ '@name': name }) => !name.startsWith('rpmlib(') && !name.startsWith('('))
      .map((required) => [capability(required)]),
    essential: always.has(read.name),
  };
}

const capability = (one: z.infer<typeof entry>): Capability => ({
  name: one['@name'],
  relation: relations[one['@flags'] ?? ''],
  version: evr(one),
});

function evr({ '@epoch': epoch, '@ver': version, '@rel': release }: Partial<z.infer<typeof entry>>): string | undefined {
  if (version === undefined) return undefined;
  return `${epoch === undefined || epoch === '0' ? '' : `${epoch}:`}${version}${release === undefined ? '' : `-${release}`}`;
}
