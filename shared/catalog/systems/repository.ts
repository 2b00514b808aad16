import type { Arch } from '../../model/scalars.ts';

/**
 * A package repository: a Debian repository with a suite and components, an rpm repository, or the ISO image of a distribution
 * with either of them. `{arch}` stands for the system's name of the architecture.
 */
export type RepositorySource =
  | { readonly kind: 'deb'; readonly url: string; readonly suite: string; readonly components: readonly string[] }
  | { readonly kind: 'rpm'; readonly url: string }
  /** A path on the operator's machine. */
  | { readonly kind: 'iso'; readonly path: string };

export const deb = (url: string, suite: string, ...components: string[]): RepositorySource => ({
  kind: 'deb',
  url,
  suite,
  components,
});
export const rpm = (url: string): RepositorySource => ({ kind: 'rpm', url });

/** A repository's address for an architecture, without a trailing slash. Ubuntu and CentOS 7 publish arm64 at another URL. */
export function repositoryUrl(url: string, arch: Arch): string {
  const archUrl =
    arch === 'arm64'
      ? url
          .replace('//archive.ubuntu.com/ubuntu', '//ports.ubuntu.com/ubuntu-ports')
          .replace('//vault.centos.org/7', '//vault.centos.org/altarch/7')
      : url;
  return archUrl.replaceAll('{arch}', { amd64: 'x86_64', arm64: 'aarch64' }[arch]).replace(/\/$/, '');
}

/** Reads `deb URL SUITE COMPONENT...`, `rpm URL` or the path of an ISO image (`*.iso`); undefined for anything else. */
export function parseRepositorySource(text: string): RepositorySource | undefined {
  if (/^(?!(?:deb|rpm)\s).+\.iso$/i.test(text.trim())) return { kind: 'iso', path: text.trim() };
  const [kind, url = '', suite, ...components] = text.trim().split(/\s+/);
  if (!/^https?:\/\/[^\s]+$/.test(url)) return undefined;
  if (kind === 'deb' && suite !== undefined && components.length > 0) return deb(url, suite, ...components);
  return kind === 'rpm' && suite === undefined ? rpm(url) : undefined;
}
