import { cniPlugins, binaryResources } from '../bundle/resources.ts';
import type { BundleManifest } from '../model/bundle.ts';
import type { Language } from '../model/language.ts';
import { layout } from '../model/layout.ts';
import { arch } from '../model/scalars.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { resolveStorage } from '../spec/resolve.ts';

/** A directory, binary or image that a security agent must not block. */
export interface AllowlistEntry {
  readonly kind: 'directory' | 'program' | 'image';
  /** A path, or the name of an image. */
  readonly name: string;
  readonly process?: string;
  readonly arch?: string;
  /** The digest of the installed file, or of the image's manifest. */
  readonly digest?: string;
}

/** Lists the directories of a cluster, and all binaries and images that its bundle can install on a host. */
export function buildAllowlist(spec: ClusterSpec, bundle: BundleManifest): AllowlistEntry[] {
  const dataDirectories = spec.nodes
    .map((node) => resolveStorage(spec, node))
    .flatMap(({ containerd, kubelet, etcd }) => [containerd, kubelet, etcd]);
  const paths = [...new Set([layout.bin, layout.cniBin, layout.run, layout.state, ...dataDirectories])];
  return [
    ...paths
      .filter((path) => !paths.some((parent) => path.startsWith(`${parent}/`)))
      .map((name): AllowlistEntry => ({ kind: 'directory', name })),
    ...arch.options.flatMap((architecture) => {
      const parts = bundle.parts.filter((part) => part.arch === architecture);
      const names = parts.filter(({ kind, name }) => kind === 'binary' && !name.startsWith('cni-')).map(({ name }) => name);
      return [
        ...[...binaryResources(bundle, architecture, names), ...cniPlugins(bundle, architecture)].map(
          ({ path, installed }): AllowlistEntry => ({
            kind: 'program',
            name: path,
            process: path.slice(path.lastIndexOf('/') + 1),
            arch: architecture,
            digest: installed,
          }),
        ),
        ...parts
          .filter(({ kind }) => kind === 'image')
          .map(({ name, digest }): AllowlistEntry => ({ kind: 'image', name, arch: architecture, digest })),
      ];
    }),
  ];
}

const messages = {
  en: {
    title: 'Allowlist',
    head: ['Kind', 'Path or name', 'Process', 'Architecture', 'SHA-256'],
    kinds: { directory: 'directory', program: 'binary', image: 'image' },
  },
  zh: {
    title: '白名单',
    head: ['类型', '路径或名称', '进程', '架构', 'SHA-256'],
    kinds: { directory: '目录', program: '程序', image: '镜像' },
  },
};

/** An allowlist as a table. */
export function allowlistSheet(allowed: readonly AllowlistEntry[], language: Language) {
  const { title, head, kinds } = messages[language];
  const rows = allowed.map(({ kind, name, process = '', arch = '', digest = '' }) => [
    kinds[kind],
    name,
    process,
    arch,
    digest.replace('sha256:', ''),
  ]);
  return { title, head, rows };
}
