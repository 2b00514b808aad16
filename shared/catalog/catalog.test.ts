import { describe, expect, it } from 'vitest';
import { pinnedDigest } from './digests.ts';
import { binaryDownloads } from './downloads.ts';
import { imagesForNode } from '../needs/images.ts';
import { componentImages, networkChoices } from '../components/chosen.ts';
import { keepalivedImage, packageUrls } from './keepalived-image.ts';
import { publishedImages } from '../needs/published.ts';
import { defaultVersion, kubeadmTags, latestPatchVersion, findRelease, releases } from './releases.ts';
import { requiredBundleParts } from '../needs/required-parts.ts';
import { repositoryOf } from '../bundle/find.ts';
import { imagePart } from '../model/bundle.ts';
import { buildTestSpec } from '../../test/fixtures/site.ts';

/** Every version that the catalogue has. */
const versions = releases.flatMap((release) =>
  Array.from({ length: release.newest + 1 }, (_, patch) => `1.${release.minor}.${patch}`),
);
const releaseFor = (version: string) => {
  const release = findRelease(version);
  if (!release) throw new Error(`the catalogue has no ${version}`);
  return release;
};

describe('the catalogue', () => {
  it('has every minor version from 1.30 to 1.38 once, in order', () => {
    expect(releases.map(({ minor }) => minor)).toEqual([30, 31, 32, 33, 34, 35, 36, 37, 38]);
  });

  it('has no entry for versions that are too new, too old or invalid', () => {
    for (const version of ['1.29.1', '1.34.99', '1.99.0', '1.34', 'v1.34.4', '']) expect(findRelease(version)).toBeUndefined();
  });

  it('lists the images of each release from its first patch version on, in order', () => {
    for (const { minor, images, newest } of releases) {
      const starts = images.map(({ from }) => from);
      expect([minor, starts[0]]).toEqual([minor, 0]);
      expect(starts).toEqual([...new Set(starts)].toSorted((a, b) => a - b));
      expect(Math.max(...starts)).toBeLessThanOrEqual(newest);
    }
  });

  it.each([
    ['1.30.4', '3.5.12-0', 'v1.11.1', '3.9'],
    ['1.31.14', '3.5.24-0', 'v1.11.3', '3.10'],
    ['1.34.4', '3.6.5-0', 'v1.12.1', '3.10.1'],
    ['1.35.4', '3.6.6-0', 'v1.13.1', '3.10.1'],
    ['1.37.2', '3.7.0-0', 'v1.14.6', '3.10.2'],
    ['1.38.0', '3.7.3-0', 'v1.15.0', '3.10.2'],
  ])('has the images that kubeadm needs for %s', (version, etcd, coredns, pause) => {
    expect(kubeadmTags(releaseFor(version))).toMatchObject({ etcd, coredns, pause });
  });

  it('has everything that a spec of any version needs, for both etcd topologies', () => {
    for (const version of versions) {
      const release = releaseFor(version);
      const availableImages = new Set([
        ...publishedImages(release, 'flannel').map(({ name }) => repositoryOf(name)),
        ...componentImages('keepalived').map(({ repository }) => repository),
      ]);
      const programs = new Set(
        binaryDownloads.flatMap((one) => (one.programs === 'itself' ? [one.name] : Object.keys(one.programs))),
      );
      for (const topology of ['external', 'stacked'] as const) {
        const spec = { ...buildTestSpec({ topology }), kubernetes: { version } };
        expect(imagesForNode({ master: true }, spec).filter((name) => !availableImages.has(name))).toEqual([]);
        expect(requiredBundleParts(spec).binaries.filter((name) => !programs.has(name))).toEqual([]);
      }
    }
  });

  it('has a source, a checksum and a licence for every binary and architecture', () => {
    for (const version of versions) {
      for (const { name, url, checksum, licence, version: versionOf } of binaryDownloads) {
        const componentVersion = versionOf(releaseFor(version));
        expect([name, componentVersion]).toEqual([name, expect.stringMatching(/^\d+\.\d+\.\d+$/)]);
        expect(licence).toMatch(/^[A-Za-z0-9.-]+$/);
        const urls = (['amd64', 'arm64'] as const).map((arch) => url(componentVersion, arch));
        expect(urls[0]).not.toBe(urls[1]);
        for (const address of [...urls, checksum(componentVersion, 'amd64'), checksum(componentVersion, 'arm64')]) {
          expect(address).toMatch(/^https:\/\/[a-z0-9.]+\/[^ ]+$/);
          expect(address).toContain(componentVersion);
        }
      }
    }
  });

  it('pins the digest of every upstream CNI manifest', () => {
    const urls = networkChoices.flatMap(({ published }) => published?.url ?? []);
    expect(urls.length).toBeGreaterThan(0);
    expect(urls.filter((url) => pinnedDigest(url) === undefined)).toEqual([]);
  });

  it('uses image names that are valid in a bundle', () => {
    const all = versions.flatMap((version) => publishedImages(releaseFor(version), 'flannel'));
    for (const { name, licence } of all) {
      expect(imagePart.shape.name.safeParse(name).success, name).toBe(true);
      expect(licence).not.toBe('');
    }
  });

  it('builds the Keepalived image from the same packages for both architectures', () => {
    const { amd64, arm64 } = keepalivedImage.contents;
    expect(arm64.packages.map(({ name }) => name)).toEqual(amd64.packages.map(({ name }) => name));
    for (const [arch, { packages }] of [['amd64', amd64] as const, ['arm64', arm64] as const]) {
      for (const { path } of packages) expect(path).toMatch(new RegExp(`_(${arch}|all)\\.deb$`));
      const files = packages.flatMap((one) => Object.keys(one.files));
      expect(files.filter((name, i) => files.indexOf(name) !== i)).toEqual([]);
      for (const program of ['usr/sbin/keepalived', 'usr/sbin/haproxy', 'usr/sbin/nginx', 'usr/bin/curl', 'bin/busybox'])
        expect(files).toContain(program);
    }
    expect(amd64.packages.find(({ name }) => name === 'keepalived')?.version).toContain(`:${keepalivedImage.version}-`);
  });

  it('downloads a Keepalived package from Debian, with snapshot.debian.org as the fallback', () => {
    const one = { name: 'a', version: '1', path: 'debian/pool/main/a/a_1_amd64.deb', digest: '', size: 1, files: {} };
    expect(packageUrls(one, '20261130T000000Z')).toEqual([
      'https://deb.debian.org/debian/pool/main/a/a_1_amd64.deb',
      'https://snapshot.debian.org/archive/debian/20261130T000000Z/pool/main/a/a_1_amd64.deb',
    ]);
  });

  it('never lowers the minimum kernel or cgroup version in a newer release', () => {
    const numbers = releases.map(({ kernel, cgroup }) => {
      const [major = 0, minor = 0] = kernel.least.split('.').map(Number);
      return major * 1000 + minor + (cgroup === 'v2' ? 1_000_000 : 0);
    });
    expect(numbers).toEqual(numbers.toSorted((a, b) => a - b));
  });

  it('has the default version', () => {
    expect(findRelease(defaultVersion)).toBeDefined();
  });

  // runc 1.4.3 starts no container on Ubuntu 20.04's kernel; containerd 2.3.4's AppArmor profile denies signals from kernel 6.17 on
  it.each([
    ['runc', '1.4.4'],
    ['containerd', '2.3.9'],
  ] as const)('has %s %s or later for every version', (name, least) => {
    const older = releases.filter(({ programs }) => programs[name].localeCompare(least, 'en', { numeric: true }) < 0);
    expect(older).toEqual([]);
  });

  it('has the digests of kubeadm, kubelet and kubectl for the last patch of every version up to 1.34', () => {
    const urls = releases
      .filter(({ minor }) => minor <= 34)
      .flatMap((release) =>
        binaryDownloads.filter(({ name }) => name.startsWith('kube')).map(({ url }) => url(latestPatchVersion(release), 'amd64')),
      );
    expect(urls).toHaveLength(15);
    expect(urls.filter((url) => pinnedDigest(url) === undefined)).toEqual([]);
  });
});
